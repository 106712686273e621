import type { Language } from '../i18n/preference';
import { createDictionaries, PageTexts } from '../ui/page-texts';

export const words = createDictionaries(['fr', 'en'], {
  title: ['Vérifier une autorisation de travail', 'Check a work permit'],
  lead: [
    'Employeur, agent de contrôle ou titulaire : sachez si une autorisation provisoire de travail est valable aujourd’hui.',
    'Employer, inspector or holder: learn whether a French temporary work permit (APT) is valid today.',
  ],
  number: ['Numéro de l’autorisation', 'Number of the permit'],
  'number-help': [
    'Six chiffres ou plus : c’est le numéro du dossier.',
    'Six digits or more: it is the number of the file (“dossier”).',
  ],
  'number-problem': [
    'Saisissez le numéro : six chiffres ou plus, sans lettres.',
    'Type the number: six digits or more, without letters.',
  ],
  born: ['Date de naissance du titulaire', 'Holder’s date of birth'],
  'born-help': ['Jour, mois, année : 31/12/1990 ou 31121990.', 'Day, month, year: 31/12/1990 or 31121990.'],
  'born-problem': [
    'Saisissez une date qui existe : le jour, le mois et l’année en quatre chiffres, par exemple 31/12/1990.',
    'Type a date that exists: day, month and the year in four digits, for example 31/12/1990.',
  ],
  check: ['Vérifier', 'Check'],
  checking: ['Vérification…', 'Checking…'],
  next: ['Et maintenant ?', 'What to do now'],
  again: ['Réessayer', 'Try again'],
  share: ['Partager cette vérification', 'Share this check'],
  'share-prompt': ['Copiez ce lien :', 'Copy this link:'],
  shared: ['Lien copié. Qui l’ouvre refait la vérification.', 'Link copied. Whoever opens it checks again.'],
  moment: ['Réponse du {time}.', 'Answered on {time}.'],
  valid: ['Valable', 'Valid'],
  'valid-meaning': [
    'Cette autorisation de travail est valable du {from} au {to} inclus.',
    'This work permit is valid from {from} to {to} inclusive.',
  ],
  'valid-introduction': [
    'Cette autorisation est valable. C’est une autorisation d’introduction, pour une personne recrutée hors de France : elle n’a pas de dates.',
    'This permit is valid. It is a permit of introduction, for somebody recruited outside France: it has no dates.',
  ],
  'valid-1': [
    'Comparez avec une pièce d’identité. Par discrétion, seule la deuxième lettre du prénom et du nom est affichée.',
    'Compare with an identity document. For discretion, only the second letter of the first name and of the name is shown.',
  ],
  'valid-2': [
    'Comparez le SIRET : l’autorisation ne vaut que pour cet employeur.',
    'Compare the SIRET: the permit is good for this employer alone.',
  ],
  'valid-3': [
    'Après le {to}, la personne a besoin d’une nouvelle autorisation.',
    'After {to}, the person needs a new permit.',
  ],
  invalid: ['Non valable', 'Not valid'],
  'invalid-meaning': [
    'Aucune autorisation valable aujourd’hui n’a le numéro {number} pour une personne née le {born}.',
    'No permit that is valid today has the number {number} for somebody born on {born}.',
  ],
  'invalid-1': [
    'Relisez le numéro et la date de naissance sur le document, et corrigez-les ci-dessous.',
    'Read the number and the date of birth on the document again, and correct them below.',
  ],
  'invalid-2': [
    'S’ils sont exacts, l’autorisation est expirée, n’a pas commencé, ou a été retirée ou corrigée : demandez au titulaire un document à jour.',
    'If they are right, the permit has expired, has not begun, or was withdrawn or corrected: ask the holder for an up-to-date document.',
  ],
  'invalid-3': [
    'Vous êtes le titulaire ? Écrivez au service qui l’a délivrée, par la messagerie de votre dossier.',
    'Are you the holder? Write to the office that issued it, by the messages of your file.',
  ],
  limited: ['Trop d’essais', 'Too many tries'],
  'limited-meaning': [
    'Nous n’avons pas vérifié. Cela ne dit rien de l’autorisation.',
    'We have not checked. This says nothing about the permit.',
  ],
  'limited-1': [
    'Plusieurs recherches n’ont rien trouvé : pour que personne ne puisse deviner, il faut attendre. Réessayez à partir de {time}.',
    'Several searches found nothing: so that nobody can guess, you have to wait. Try again from {time} on.',
  ],
  'limited-2': [
    'D’ici là, relisez le numéro et la date de naissance sur le document.',
    'Until then, read the number and the date of birth on the document again.',
  ],
  busy: ['Pas de réponse', 'No answer'],
  'busy-meaning': [
    'Nous n’avons pas pu vérifier. Cela ne dit rien de l’autorisation.',
    'We could not check. This says nothing about the permit.',
  ],
  'busy-1': [
    'Le service est momentanément indisponible. Réessayez dans une minute.',
    'The service is unavailable for the moment. Try again in a minute.',
  ],
  offline: ['Pas de réseau', 'No network'],
  'offline-meaning': [
    'Nous n’avons pas pu vérifier. Cela ne dit rien de l’autorisation.',
    'We could not check. This says nothing about the permit.',
  ],
  'offline-1': ['Vérifiez votre connexion, puis réessayez.', 'Look at your connection, then try again.'],
  holder: ['Titulaire', 'Holder'],
  birth: ['Né(e) le', 'Born on'],
  siret: ['SIRET de l’employeur', 'Employer’s SIRET'],
  permit: ['Numéro', 'Number'],
  'Lieu de naissance': ['Lieu de naissance', 'Place of birth'],
  Nationalité: ['Nationalité', 'Nationality'],
  'Type de contrat': ['Type de contrat', 'Kind of contract'],
  'Emploi occupé': ['Emploi occupé', 'Job'],
  "Nombre d'heures": ['Nombre d’heures', 'Number of hours'],
  qr: ['Un QR code sur l’autorisation ?', 'A QR code on the permit?'],
  'qr-help': [
    'Un lecteur le vérifie d’un geste, avec la caméra d’un téléphone et même sans réseau. Son lien vous est donné par votre organisateur.',
    'A reader checks it in a moment, with a phone’s camera and even without a network. Your organiser gives you its link.',
  ],
  'qr-open': ['Ouvrir un lecteur', 'Open a reader'],
});

export type TextKey = keyof (typeof words)['fr'];

export class PermitTexts extends PageTexts<TextKey> {
  constructor(language: Language) {
    super(language, words);
  }

  /** Translates the French label of a field in a permit application, if a translation exists. */
  translateFieldLabel(label: string): string {
    const key = label.trim().replace('’', "'");
    return this.has(key) ? this.text(key) : label;
  }

  hour(time: Date): string {
    return new Intl.DateTimeFormat(this.locale, { hour: '2-digit', minute: '2-digit' }).format(time);
  }
}
