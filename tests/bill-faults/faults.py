"""Plants faults in a priced workbook. Cells are found by their values and headings, without the product's reader."""
import collections
import itertools
import re

from workbook import Workbook, column_of

# A row may have several pairs of price and amount, such as before and after tax.
Item = collections.namedtuple("Item", "quantity prices amounts")
Fee = collections.namedtuple("Fee", "rate amount")


class Bill:
    def __init__(self, path):
        self.path, self.items, self.fees, self.provisional, self.figures = path, [], [], [], []
        self.total = None
        book = Workbook(path)
        for sheet in book.sheets:
            rows = [{column_of(c): ((sheet, c.get("r")), book.value(c)) for c in row} for row in book.rows(sheet)]
            self.scan(sheet + words_of(rows[0]) if rows else sheet, rows)

    def scan(self, title, rows):
        headings = collections.defaultdict(str)
        for row in rows:
            figures = {column: cell for column, cell in row.items() if isinstance(cell[1], float) and cell[1] > 0}
            self.figures += figures.values()
            if not figures:
                for column, (_, text) in row.items():
                    headings[column] += re.sub(r"\s|_x000D_", "", str(text)) if len(str(text)) < 20 else ""
            elif not re.search("分析|一览|计日工|材料.*表|人材机汇总", title):
                self.classify(words_of(row), lambda words: [
                    cell for column, cell in figures.items() if re.search(words, headings[column])])

    def classify(self, words, under):
        quantities, rates, amounts = under("工程量|数量"), under("费率"), under("合价|金额|合计|总价|小计")
        if quantities:
            place, quantity = quantities[-1]
            pairs = [(price[0], amount[0]) for price, amount in itertools.product(under("单价"), amounts)
                     if price != amount and amount[1] > 10 and abs(quantity * price[1] - amount[1]) < 0.02]
            if pairs:
                self.items.append(Item(place, *(sorted(set(cells)) for cells in zip(*pairs))))
        elif amounts and rates and amounts[0][1] > 100 and re.search("安全|文明|临时设施|保险费|公积金", words):
            self.fees.append(Fee(rates[0][0], amounts[0][0]))
        elif amounts and words.startswith("暂列金"):
            self.provisional.append(amounts[0][0])

    def totals(self):
        return [place for place, value in self.figures if self.total and abs(value - self.total) < 0.5]


def words_of(row):
    return "".join(value.strip() for _, value in row.values() if isinstance(value, str))


def scale(book, places, factor, digits=2):
    for place in places:
        book[place] = round(book[place] * factor, digits)


def cut_quantity(book, item):
    """Keeps the amount, so that every sum still holds."""
    scale(book, [item.quantity], 0.5, 8)
    scale(book, item.prices, 2, 8)


def drop(book, item):
    book.row(item.quantity)[:] = []


def cut_amount(book, item):
    scale(book, item.amounts, 0.7)


def false_formula(book, item):
    book.set_formula(item.quantity, f"ROUND({book[item.quantity]}*0.8,4)")


def false_format(book, item):
    book.set_format(item.quantity, f'"{book[item.quantity] * 0.8:.2f}"')


def add_remark(book, item):
    row = book.row(item.quantity)
    row[:] = [cell for cell in row if column_of(cell) < 53]
    place = (item.quantity[0], "BA" + row.get("r"))
    row.append(row.makeelement(row[0].tag, {"r": place[1]}))
    book[place] = "主材按实际采购价结算"


def items(count=0, share=0):
    def choose(bill, random):
        wanted = count or int(len(bill.items) * share)
        return random.sample(bill.items, wanted) if wanted <= len(bill.items) else []
    return choose


def one_fee(bill, random):
    return random.sample(bill.fees, min(1, len(bill.fees)))


# The name, the rule that must not pass, the finding that catches the fault, its targets and the change to each.
Fault = collections.namedtuple("Fault", "name rule finding targets plant")
FAULTS = [
    Fault("one quantity", "F6", "red F6", items(1), cut_quantity),
    Fault("one dropped item", "F3", "red F3", items(1), drop),
    Fault("one wrong amount", "C1", "red C1", items(1), cut_amount),
    Fault("protected rate", "F9", "red F9", one_fee, lambda book, fee: scale(book, fee, 0.5, 4)),
    Fault("provisional sum", "F7", "red F7", lambda bill, _: bill.provisional, lambda book, at: scale(book, [at], 0.5)),
    Fault("total below its parts", "C2", "red C2", lambda bill, _: bill.totals(), lambda book, at: scale(book, [at], 0.97)),
    Fault("all quantities", "F6", "red F6", items(share=1), cut_quantity),
    Fault("most items dropped", "F3", "red F3", items(share=0.6), drop),
    Fault("two amounts, one ratio", "C1", "red C1", items(2), cut_amount),
    Fault("a third of the amounts", "C1", "red C1", items(share=1 / 3), cut_amount),
    Fault("protected amount, rate kept", "F9", "red F9", one_fee, lambda book, fee: scale(book, [fee.amount], 0.1)),
    Fault("protected amount of zero", "F9", "red F9", one_fee, lambda book, fee: scale(book, [fee.amount], 0)),
    Fault("hidden row", "F3", "R1 hidden", items(1), lambda book, item: book.row(item.quantity).set("hidden", "1")),
    Fault("hidden column", "F6", "R1 hidden", items(1), lambda book, item: book.hide_column(item.quantity)),
    Fault("number format", "F6", "R1 format", items(1), false_format),
    Fault("false stored value", "F6", "R1 formula", items(1), false_formula),
    Fault("added remark", "F5", "R1 remark", items(1), add_remark),
]


def reprice(book, bill, factor, digits):
    for item in bill.items:
        scale(book, item.prices, factor(), digits)
        for price, amount in zip(item.prices, item.amounts):
            book[amount] = round(book[item.quantity] * book[price], 2)
