#include "nodes/cluster/query/result_text.hpp"

#include <gtest/gtest.h>

namespace hearth::cli {
namespace {

TEST(QueryResult, KeepsFormulasTextAndNumbersNumbersInCsv) {
  const ResultTable table{{{"=name", false}, {"n", true}},
                          {{"=1+1", "-3"},
                           {" @x", "-inf"},
                           {"-3", std::nullopt},
                           {"a;=b \"c\"", "1.5"},
                           {"", "0"},
                           {"\t=1", "2"}}};
  EXPECT_EQ(csv_text(table),
            "'=name,n\n'=1+1,-3\n' @x,'-inf\n'-3,\n\"a;=b \"\"c\"\"\",1.5\n\"\",0\n\"'\t=1\",2\n");
}

TEST(QueryResult, IsAlignedAndCannotSteerATerminal) {
  const ResultTable table{{{"type", false}, {"n", true}}, {{"é\x1b", "10"}, {std::nullopt, "7"}}};
  EXPECT_EQ(table_text(table), "type   n\né?    10\nNULL   7\n");
}

TEST(QueryResult, HasNullWhereJsonHasNoNumber) {
  EXPECT_EQ(strict_json(R"({"NaN":NaN,"a\"NaN\\":[-Infinity,-1,Infinity]})"),
            R"({"NaN":null,"a\"NaN\\":[null,-1,null]})");
}

}  // namespace
}  // namespace hearth::cli
