// A supplier's side of the talks. Without script, the page is refreshed by hand.
import { startLiveForms } from '../../Client/acts/live-forms';
import { applyListTerms } from '../Options/list-terms';
import { actInTalks } from './acts';

startLiveForms('talks', actInTalks, applyListTerms);
