import type { PrintLanguage } from '../i18n/preference';
import { describeReason } from '../printing/reasons';
import { createDictionaries, PageTexts } from '../ui/page-texts';

export const words = createDictionaries(['ru', 'fr', 'en'], {
  title: ['Терминал печати', 'Borne d’impression', 'Print terminal'],
  scan: ['Отсканируйте, чтобы напечатать здесь', 'Scannez pour imprimer ici', 'Scan to print here'],
  'scan-help': [
    'Наведите на код камеру телефона или откройте {address}',
    'Visez ce code avec votre téléphone, ou ouvrez {address}',
    'Point your phone’s camera at this code, or open {address}',
  ],
  pin: [
    'или введите ПИН-код файла',
    'ou saisissez le code PIN de votre fichier',
    'or enter the PIN of your file',
  ],
  erase: ['Стереть', 'Effacer', 'Erase'],
  clear: ['Очистить', 'Tout effacer', 'Clear'],
  print: ['Печать', 'Imprimer', 'Print'],
  language: ['Язык', 'Langue', 'Language'],
  connecting: ['Соединение…', 'Connexion…', 'Connecting…'],
  connected: ['Готов к печати', 'Prête', 'Ready'],
  lost: [
    'Нет связи. Она восстановится сама.',
    'Pas de connexion. Elle revient d’elle-même.',
    'No connection. It comes back by itself.',
  ],
  elsewhere: [
    'Этот терминал открыт в другом окне.',
    'Cette borne est ouverte dans une autre fenêtre.',
    'This terminal is open in another window.',
  ],
  asking: ['Секунду…', 'Un instant…', 'One moment…'],
  accepted: ['Файл готовится к печати.', 'Votre fichier se prépare.', 'Your file is being prepared.'],
  pin_unknown: [
    'Файла с таким ПИН-кодом нет. Проверьте код или загрузите файл заново.',
    'Aucun fichier n’a ce code PIN. Vérifiez-le, ou déposez à nouveau le fichier.',
    'There is no file with this PIN. Check it, or upload the file again.',
  ],
  file_absent: [
    'Этот файл ещё не загружен.',
    'Ce fichier n’a pas encore été déposé.',
    'This file has not been uploaded yet.',
  ],
  terminal_full: [
    'Здесь слишком большая очередь. Попробуйте через несколько минут.',
    'Il y a trop à imprimer ici. Réessayez dans quelques minutes.',
    'There is too much to print here. Try again in a few minutes.',
  ],
  quota_exceeded: [
    'Ваш лимит листов на этот месяц исчерпан.',
    'Vos feuilles de ce mois sont épuisées.',
    'Your sheets of this month are used up.',
  ],
  too_many_misses: [
    'Слишком много неверных ПИН-кодов. Попробуйте через несколько минут.',
    'Trop de codes PIN erronés. Réessayez dans quelques minutes.',
    'Too many wrong PINs. Try again in a few minutes.',
  ],
  offline: [
    'Нет связи: ничего не напечатано. Попробуйте ещё раз.',
    'Pas de connexion : rien n’a été imprimé. Réessayez.',
    'No connection: nothing was printed. Try again.',
  ],
  refused: [
    'Сейчас этот файл напечатать нельзя.',
    'Ce fichier ne peut pas être imprimé maintenant.',
    'This file cannot be printed now.',
  ],
  'now.printing': [
    'Печать: лист {sheet} из {of}',
    'Impression : feuille {sheet} sur {of}',
    'Printing: sheet {sheet} of {of}',
  ],
  'now.preparing': ['Подготовка…', 'Préparation…', 'Preparing…'],
  'now.done.one': [
    'Готово: заберите {count} лист',
    'Terminé : prenez votre feuille',
    'Done: take your {count} sheet',
  ],
  'now.done.few': [
    'Готово: заберите {count} листа',
    'Terminé : prenez vos {count} feuilles',
    'Done: take your {count} sheets',
  ],
  'now.done.other': [
    'Готово: заберите {count} листов',
    'Terminé : prenez vos {count} feuilles',
    'Done: take your {count} sheets',
  ],
  'now.failed': [
    'Печать остановилась после листа {sheet} из {of}: {reason}',
    'Impression arrêtée après la feuille {sheet} sur {of} : {reason}',
    'Printing stopped after sheet {sheet} of {of}: {reason}',
  ],
  'now.stopped': [
    'Печать прервана: {reason}',
    'Impression interrompue : {reason}',
    'Printing is interrupted: {reason}',
  ],
  more: ['в очереди: {waiting}', 'en attente : {waiting}', 'waiting: {waiting}'],
  'tell-staff': ['Сообщите сотрудникам.', 'Prévenez le personnel.', 'Please tell the staff.'],
  tray: ['Лоток (имитация)', 'Bac de sortie (simulé)', 'Output tray (simulated)'],
  pair: [
    'Сотрудникам: откройте {address}, нажмите «Добавить киоск» и введите этот код',
    'Personnel : ouvrez {address}, choisissez « Ajouter une borne » et saisissez ce code',
    'Staff: open {address}, choose “Add a kiosk” and enter this code',
  ],
  'pair-offline': [
    'Сервер не отвечает. Повтор через несколько секунд.',
    'Le serveur ne répond pas. Nouvelle tentative dans quelques secondes.',
    'The server does not answer. It is asked again in a few seconds.',
  ],
  rebooting: ['Перезагрузка…', 'Redémarrage…', 'Restarting…'],
});

export type TextKey = keyof (typeof words)['fr'];

/** The failure reasons that users can recover from without help from staff. */
const transientReasons = ['file-missing', 'file-unreadable', 'pages-missing', 'no-answer'];

export class TerminalTexts extends PageTexts<TextKey, PrintLanguage> {
  constructor(language: PrintLanguage) {
    super(language, words);
  }

  /** Returns the text that explains why printing failed or stopped, and what to do. */
  describeFault(code: string): string {
    const words = `${describeReason(code, this.language)}.`;
    return transientReasons.includes(code) ? words : `${words} ${this.text('tell-staff')}`;
  }
}
