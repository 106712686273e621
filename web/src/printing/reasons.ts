import type { PrintLanguage } from '../i18n/preference';
import { createDictionaries } from '../ui/page-texts';

/** The localised reasons that terminals report for a stopped or failed job. */
const reasons = createDictionaries(['ru', 'fr', 'en'], {
  'paper-out': ['кончилась бумага', 'plus de papier', 'no paper'],
  'paper-jam': ['застряла бумага', 'bourrage papier', 'paper jam'],
  'toner-out': ['кончился тонер', 'plus de toner', 'no toner'],
  'cover-open': ['открыта крышка', 'capot ouvert', 'its cover is open'],
  offline: ['принтер выключен', 'imprimante éteinte', 'the printer is off'],
  'no-answer': ['принтер не отвечает', 'l’imprimante ne répond pas', 'the printer does not answer'],
  'not-taken': ['принтер не принял задание', 'l’imprimante l’a refusé', 'the printer did not take it'],
  'file-missing': [
    'файл не удалось получить',
    'le fichier n’a pas pu être récupéré',
    'the file could not be fetched',
  ],
  'file-unreadable': ['файл не читается', 'le fichier est illisible', 'the file could not be read'],
  'pages-missing': [
    'в файле нет таких страниц',
    'le fichier n’a pas ces pages',
    'the file does not have these pages',
  ],
});

/** Translates the reason for a stopped or failed job. Returns an unknown reason unchanged. */
export const describeReason = (reason: string, language: PrintLanguage): string =>
  (reasons[language] as Readonly<Record<string, string>>)[reason] ?? reason;
