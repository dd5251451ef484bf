// What a check is asked, has in hand and gives.
import type { Finding } from './finding';
import type { OpenedRecord } from './opened-record';

/** The types of event of a record's kind, and those that the law lets a public record withhold. */
export interface EventTypes {
  readonly all: ReadonlySet<string>;
  readonly restricted: ReadonlySet<string>;
  /** Those that it withholds of a lot that was never opened, whose bidders nobody is told. */
  readonly masked: ReadonlySet<string>;
  /** What may be withheld beside where a tender is by one of these rule packs: responses are opened to the group alone. */
  readonly confidential?: ReadonlySet<string>;
  readonly confidentialPacks?: ReadonlySet<string>;
  /** Rule packs that open a lot with another number of bids than three, each as `name=number`. */
  readonly fewest?: readonly string[];
}

/** One check as the list has it; `types` are the events whose acts the tool sends through the rules again for it. */
export interface AskedCheck {
  readonly number: number;
  readonly id: string;
  readonly types: readonly string[];
}

/** What a check has in hand. */
export interface Checking {
  readonly record: OpenedRecord;
  readonly types: EventTypes;
  readonly asked: AskedCheck;
  readonly progress: (done: number, total: number) => void;
}

export type Check = (checking: Checking) => Promise<Finding>;

/** How checks are made, by their ids. */
export type Checks = Readonly<Record<string, Check>>;
