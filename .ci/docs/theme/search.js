// Ranks the manual's sections for a query, which may be a whole question. The score is BM25.

const stopWords = new Set(
  `a am an and are at be can do does for from has have how i if in is it me my of on onto or should
  some the this to what when where which who why with you your`.split(/\s+/),
);

/** A word matches at the start of a word, without its ending. A flag or code matches anywhere. */
function patternsOf(query) {
  const all = query.toLowerCase().match(/[^\s?!,"“”]*[^\s?!,"“”.]/g) ?? [];
  const telling = all.filter((word) => !stopWords.has(word));
  return [...new Set(telling.length ? telling : all)].map((word) => {
    if (/[^a-z]/.test(word)) return new RegExp(word.replace(/[$(-+.[-^{-}]/g, "\\$&"), "gi");
    const stem = word.replace(/^(.{3,}?)(ing|ed|es|s|e)$/, "$1");
    const ending = stem.length > 4 ? "" : "(?:e|s|es|ed|ings?)?(?![a-z])";
    return new RegExp(`(?:\\b|_)${stem}${ending}`, "gi");
  });
}

/** The households' pages come before the operators', and those before the developers'. */
function weightOf(path) {
  if (/^docs\/[^/]+$/.test(path)) return 1;
  return /^docs\/(?!dev\/)/.test(path) ? 0.85 : 0.5;
}

/** Returns the matching sections of MkDocs' index, best first. An excerpt should begin at `at`. */
function search(index, query) {
  const pages = new Map(index.docs.map((entry) => [entry.location, entry]));
  const sections = index.docs
    .filter((entry) => entry.location.includes("#"))
    .map((entry) => ({ entry, page: pages.get(entry.location.split("#")[0]), score: 0, at: 0 }));
  const meanLength =
    sections.reduce((sum, { entry }) => sum + entry.text.length, 0) / sections.length;
  for (const pattern of patternsOf(query)) {
    const count = (text) => text.match(pattern)?.length ?? 0;
    const having = sections.filter(({ entry }) => count(`${entry.title} ${entry.text}`));
    const rarity = Math.log(1 + sections.length / having.length);
    for (const section of having) {
      const { entry, page } = section;
      const inText = count(entry.text) / (0.5 + (0.5 * entry.text.length) / meanLength);
      const frequency = inText + 4 * count(entry.title) + count(page.title);
      if (!section.score) section.at = Math.max(entry.text.search(pattern) - 80, 0);
      section.score += (weightOf(page.location) * rarity * frequency) / (frequency + 1.2);
    }
  }
  return sections.filter(({ score }) => score).sort((a, b) => b.score - a.score);
}
