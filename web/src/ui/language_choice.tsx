import { chooseLanguage, chosenLanguage, languages } from "../words/languages";
import { Select } from "./controls";
import { t } from "../words/words";

export function LanguageChoice({ isCompact }: { isCompact?: boolean }) {
  return (
    <Select
      label={t("Language")}
      options={[["", t("Browser's language")], ...Object.entries(languages)]}
      value={chosenLanguage()}
      onChange={chooseLanguage}
      isCompact={isCompact}
    />
  );
}
