import type { Language } from '../i18n/preference';
import { createDictionaries, PageTexts } from '../ui/page-texts';

export const words = createDictionaries(['fr', 'en'], {
  title: ['Rendez-vous', 'Meeting'],
  loading: ['Un instant…', 'One moment…'],
  unknown: ['Ce lien ne mène à aucun rendez-vous.', 'This link leads to no meeting.'],
  'unknown-help': [
    'Vérifiez qu’il est complet, ou demandez-en un nouveau à la personne qui vous l’a envoyé.',
    'Check that it is complete, or ask whoever sent it to you for a new one.',
  ],
  'other-day': ['Le rendez-vous n’est pas aujourd’hui', 'The meeting is not today'],
  'other-day-help': ['Revenez le jour dit, avec le même lien.', 'Come back that day, with the same link.'],
  early: ['C’est bientôt', 'It is soon'],
  'early-help': [
    'Le bouton pour entrer apparaîtra ici tout seul. Gardez cette page ouverte.',
    'The button to enter will appear here by itself. Keep this page open.',
  ],
  waiting: ['Personne n’est encore là', 'Nobody is there yet'],
  'waiting-help': [
    'Vous pouvez entrer et attendre dans la salle, ou rester ici : cette page vous dira quand quelqu’un arrive.',
    'You can enter and wait inside, or stay here: this page tells you when somebody comes.',
  ],
  running: ['On vous attend', 'You are expected'],
  'running-help': ['Le rendez-vous a commencé.', 'The meeting has begun.'],
  over: ['Le rendez-vous est terminé', 'The meeting is over'],
  'over-help': [
    'S’il vous en faut un autre, demandez-le à la personne qui vous a envoyé ce lien.',
    'If you need another one, ask whoever sent you this link.',
  ],
  enter: ['Entrer', 'Enter'],
  'enter-as': ['Entrer en tant que {name}', 'Enter as {name}'],
  'link-used': ['Ce lien a déjà servi', 'This link has been used'],
  'link-revoked': ['Ce lien n’est plus valable', 'This link is no longer valid'],
  'link-help': [
    'Demandez-en un nouveau à la personne qui vous l’a envoyé.',
    'Ask whoever sent it to you for a new one.',
  ],
  'full-name': ['Votre nom, tel que les autres le verront', 'Your name, as others will see it'],
  prepare: ['À préparer', 'To prepare'],
  when: ['{day} à {time}', '{day} at {time}'],
  'when-minutes': ['{day} à {time}, {minutes} minutes', '{day} at {time}, {minutes} minutes'],
  place: ['Lieu : {place}', 'Place: {place}'],
  offline: [
    'Pas de réseau : cette page réessaie toute seule.',
    'No network: this page tries again by itself.',
  ],
});

export type TextKey = keyof (typeof words)['fr'];

export class MeetingTexts extends PageTexts<TextKey> {
  constructor(language: Language) {
    super(language, words);
  }

  /** Formats the meeting time in the visitor's time zone, including the zone name. */
  when(start: string, minutes: number | null): string {
    const date = new Date(start);
    const day = new Intl.DateTimeFormat(this.locale, { dateStyle: 'full' }).format(date);
    const time = new Intl.DateTimeFormat(this.locale, {
      hour: 'numeric',
      minute: '2-digit',
      timeZoneName: 'short',
    }).format(date);
    return minutes === null
      ? this.text('when', { day, time })
      : this.text('when-minutes', { day, time, minutes });
  }
}
