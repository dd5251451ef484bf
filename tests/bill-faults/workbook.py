"""Reads and edits the cells of an .xlsx file without recalculating or reformatting anything else."""
import re
import xml.etree.ElementTree as xml
import zipfile

MAIN = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
LINK = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"
xml.register_namespace("", MAIN[1:-1])


def column_of(cell):
    return column_number(cell.get("r"))


def column_number(reference):
    number = 0
    for letter in re.match("[A-Z]+", reference)[0]:
        number = number * 26 + ord(letter) - 64
    return number


class Workbook:
    def __init__(self, path):
        with zipfile.ZipFile(path) as package:
            self.files = {name: package.read(name) for name in package.namelist()}
        self.parsed, self.rows_by_number = {}, {}
        targets = {link.get("Id"): link.get("Target") for link in self.part("xl/_rels/workbook.xml.rels")}
        self.sheets = {
            sheet.get("name"): "xl/" + targets[sheet.get(LINK)].removeprefix("/xl/")
            for sheet in self.part("xl/workbook.xml").iter(MAIN + "sheet")}
        strings = xml.fromstring(self.files.get("xl/sharedStrings.xml", b"<sst/>"))
        self.strings = ["".join(string.itertext()) for string in strings]
        self.parsed.clear()

    def part(self, name):
        if name not in self.parsed:
            self.parsed[name] = xml.fromstring(self.files[name])
        return self.parsed[name]

    def sheet(self, name):
        return self.part(self.sheets[name])

    def rows(self, sheet):
        return self.sheet(sheet).find(MAIN + "sheetData")

    def row(self, place):
        if place[0] not in self.rows_by_number:
            self.rows_by_number[place[0]] = {row.get("r"): row for row in self.rows(place[0])}
        return self.rows_by_number[place[0]][re.sub("[A-Z]", "", place[1])]

    def cell(self, place):
        return next(cell for cell in self.row(place) if cell.get("r") == place[1])

    def value(self, cell):
        """Returns a number, also if it is stored as text, or else the text."""
        text = cell.findtext(MAIN + "v") or "".join(part.text or "" for part in cell.iter(MAIN + "t"))
        text = self.strings[int(text)] if cell.get("t") == "s" else text
        figure = re.fullmatch(r"(-?(0|[1-9]\d*)(\.\d+)?)元?", text.strip())
        return float(figure[1]) if figure else text

    def __getitem__(self, place):
        return self.value(self.cell(place))

    def __setitem__(self, place, value):
        cell = self.cell(place)
        cell[:] = []
        cell.set("t", "str" if isinstance(value, str) else "n")
        xml.SubElement(cell, MAIN + "v").text = str(value)

    def set_formula(self, place, formula):
        self[place] = self[place]
        self.cell(place).insert(0, xml.Element(MAIN + "f"))
        self.cell(place)[0].text = formula

    def set_format(self, place, code):
        styles = self.part("xl/styles.xml")
        if styles.find(MAIN + "numFmts") is None:
            styles.insert(0, xml.Element(MAIN + "numFmts"))
        xml.SubElement(styles.find(MAIN + "numFmts"), MAIN + "numFmt", numFmtId="390", formatCode=code)
        formats = styles.find(MAIN + "cellXfs")
        xml.SubElement(formats, MAIN + "xf", numFmtId="390", applyNumberFormat="1")
        self[place] = self[place]
        self.cell(place).set("s", str(len(formats) - 1))

    def hide_column(self, place):
        """Hides every column that a cell spans."""
        sheet = self.sheet(place[0])
        ends = dict(merged.get("ref").split(":") for merged in sheet.iter(MAIN + "mergeCell"))
        first, last = column_number(place[1]), column_number(ends.get(place[1], place[1]))
        sheet[:] = [child for child in sheet if child.tag != MAIN + "cols"]
        columns = xml.Element(MAIN + "cols")
        xml.SubElement(columns, MAIN + "col", min=str(first), max=str(last), hidden="1")
        sheet.insert(list(sheet).index(self.rows(place[0])), columns)

    def save(self, path):
        with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as package:
            for name, content in self.files.items():
                package.writestr(name, xml.tostring(self.parsed[name], "utf-8") if name in self.parsed else content)
