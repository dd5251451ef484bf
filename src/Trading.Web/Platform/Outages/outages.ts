import { startForms } from '../../Client/acts/submit';

startForms();
