// The switches of src/Shared/RuleSwitches.cs that the browser's checks need. No other script compares a rules revision.

/** At announcement: one challenger opens a timed auction, and the leader need not confirm. */
export function hasStandingOffers(rules: number): boolean {
  return rules >= 8;
}

/** At announcement: the holder of a pre-emptive right can always answer the last offer. */
export function holderAnswersLastOffer(rules: number): boolean {
  return rules >= 13;
}
