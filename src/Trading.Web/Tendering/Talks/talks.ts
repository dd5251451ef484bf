// A supplier's side of the talks. Without script, the page is refreshed by hand.
import { pollCards } from '../../Client/acts/polled-cards';
import { applyListTerms } from '../Options/list-terms';
import { actInTalks } from './acts';

pollCards('talks', actInTalks, applyListTerms);
