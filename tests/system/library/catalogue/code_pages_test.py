"""Subtitles in the code pages of Windows, and in Unicode, read by the real prober."""

import unittest

from library.catalogue.prober_client import SRT, ProberSite

# Each is said among plain lines. The marks … ’ „ “ are those that Windows adds to ISO 8859.
DIALOGUES = (
    ("cp1252", "I don’t know."),
    ("cp1252", "Don't be so naïve, Zoë."),
    ("cp1252", "It´s fine."),
    ("cp1252", "Où es-tu ? Ça va très bien, "
               "j’ai déjà vu sa sœur à côté du théâtre…"),
    ("cp1252", "„Schön, dass du da bist.“ "
               "Wir müssen über die Straße gehen, es wird spät."),
    ("cp1252", "¿Dónde está el niño? Mañana volverá a la estación, según él."),
    ("cp1252", "Não sei onde você está. A situação é difícil, irmão."),
    ("cp1252", "Perché non è qui? Sarà già in città, così può dormire di più."),
    ("cp1252", "Ik heb geen ideeën meer. Ze zijn met z'n tweeën naar België gegaan."),
    ("cp1252", "Jeg går på værelset, før søsteren min kommer. Vær så snill."),
    ("cp1257", "„Ačiū, kad atėjai.“ Aš nežinau, "
               "kur jūsų vaikų knygą padėjo… Rytoj grįšiu."),
    ("cp1257", "Es nezinu, kur viņš tagad dzīvo… "
               "Lūdzu, pagaidiet mazliet, mēs drīz būsim mājās."),
    ("cp1257", "Ma ei tea, kus ta täna õhtul töötab. Võib-olla sööb ta üksi šokolaadi."),
    ("cp874", "ฉันไม่รู้ว่าเขาอยู่ที่ไหน… "
              "พรุ่งนี้เราจะกลับบ้าน"),
    ("gbk", "我不知道他在哪里。我们明天一起回家吧，时间已经不早了。"),
    ("big5", "我不知道他在哪裡。我們明天一起回家吧，時間已經不早了。"),
    ("cp932", "こんばんは。明日は一緒に家へ帰りましょう。"),
    ("cp949", "안녕하세요. 내일 우리 "
              "같이 집에 가요. 시간이 많이 늦었어요."),
    ("cp1250", "Dzień dobry, proszę usiąść. Może później pójdziemy coś zjeść."),
    ("cp1250", "Nu ştiu unde eşti. Mâine "
               "mergem împreună acasă, îţi mulţumesc că ai venit…"),
    ("cp1251", "Добрый вечер. Я не знаю, где он сейчас живёт…"),
    ("cp866", "Добрый вечер. Я не знаю, где он сейчас живёт."),
    ("cp1253", "Καλησπέρα σας. Δεν ξέρω πού είναι τώρα…"),
    ("cp1254", "Nerede olduğunu bilmiyorum… "
               "Yarın İstanbul’a dönmüş olacağız, teşekkür ederim."),
    ("cp1255", "ערב טוב לכולם. אני לא יודע איפה הוא גר."))


def subtitles(lines):
    cue = "{0}\n00:{1:02}:{2:02},000 --> 00:{1:02}:{2:02},900\n{3}\n\n"
    return "".join(cue.format(at + 1, *divmod(at, 60), line) for at, line in enumerate(lines))


class CodePagesTest(ProberSite):
    def read(self, content):
        return self.ask(SRT, self.put("a.srt", content)).decode()

    def test_subtitles_of_full_length_are_read_in_each_code_page(self):
        for code, line in DIALOGUES:
            with self.subTest(code=code, line=line):
                text = subtitles([line, "Tom!"] * 300)
                self.assertEqual(self.read(text.encode(code)), text)

    def test_one_line_of_unicode_is_read_with_or_without_a_byte_order_mark(self):
        for line in "é", "こんばんは \U0001F30A":
            for code in "utf-8", "utf-16-le", "utf-16-be":
                for mark in "", "\ufeff":
                    with self.subTest(line=line, code=code, mark=mark):
                        text = subtitles([line])
                        self.assertEqual(self.read((mark + text).encode(code)), text)

    def test_a_stray_byte_in_utf_8_damages_only_itself(self):
        text = subtitles(["Добрый вечер"] * 300 + ["caf? noir"])
        self.assertEqual(self.read(text.encode().replace(b"?", b"\xe9")),
                         text.replace("?", "\ufffd"))


if __name__ == "__main__":
    unittest.main()
