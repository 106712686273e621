import { createDictionaries, type PageTexts } from '../ui/page-texts';

export const words = createDictionaries(['fr', 'en'], {
  title: ['Notifications', 'Notifications'],
  'title-unread': ['({count}) Notifications', '({count}) Notifications'],
  push: ['Être prévenu sur cet appareil', 'Be told on this device'],
  'push-loading': ['Un instant…', 'One moment…'],
  'push-off-words': [
    'Recevez vos notifications même quand cette page est fermée. Votre navigateur vous demandera de confirmer ; vous pourrez changer d’avis ici à tout moment.',
    'Get your notifications even when this page is closed. Your browser will ask you to confirm; you can change your mind here at any time.',
  ],
  'push-on-words': ['Cet appareil reçoit vos notifications.', 'This device gets your notifications.'],
  'push-denied-words': [
    'Votre navigateur refuse les notifications de ce site. Pour les autoriser, ouvrez les réglages du site (le cadenas à côté de l’adresse), autorisez les notifications, puis rechargez cette page.',
    'Your browser refuses notifications of this site. To allow them, open the site’s settings (the padlock beside the address), allow notifications, and load this page again.',
  ],
  'push-install-words': [
    'Sur iPhone et iPad, ajoutez d’abord cette page à l’écran d’accueil (bouton Partager, puis « Sur l’écran d’accueil »), et ouvrez-la de là.',
    'On an iPhone or iPad, first add this page to the home screen (the Share button, then “Add to Home Screen”), and open it from there.',
  ],
  'push-unsupported-words': [
    'Ce navigateur ne sait pas recevoir de notifications, ou bloque les données de site dont elles ont besoin. Vous les trouvez ici à chaque visite.',
    'This browser cannot receive notifications, or blocks the site data that they need. You find them here whenever you come.',
  ],
  'push-failed': [
    'L’abonnement n’a pas abouti ({reason}). Réessayez dans un moment.',
    'Subscribing did not work ({reason}). Try again in a moment.',
  ],
  'push-on': ['Activer les notifications', 'Turn notifications on'],
  'push-off': ['Désactiver sur cet appareil', 'Turn off on this device'],
  'list-title.one': ['{count} notification nouvelle', '{count} new notification'],
  'list-title.other': ['{count} notifications nouvelles', '{count} new notifications'],
  'list-title.none': ['Aucune notification nouvelle', 'No new notifications'],
  'show-new': ['Nouvelles', 'New'],
  'show-all': ['Toutes', 'All'],
  'none-new': ['Vous avez tout lu.', 'You have read everything.'],
  'none-all': ['Vous n’avez pas encore reçu de notification.', 'You have not received any notification yet.'],
  more: ['Voir la suite', 'Show more'],
  ack: ['J’ai lu', 'I have read it'],
  forget: ['Supprimer', 'Delete'],
  open: ['Ouvrir', 'Open'],
  acked: ['lue', 'read'],
  devices: ['Mes appareils', 'My devices'],
  'no-devices': ['Aucun appareil n’est prévenu.', 'No device is told.'],
  'remove-all': ['Retirer tous les appareils', 'Remove all devices'],
  'remove-all-sure': [
    'Retirer tous les appareils ? Plus aucun ne sera prévenu.',
    'Remove all devices? None of them will be told any more.',
  ],
  'this-device': ['cet appareil', 'this device'],
  'device-never': ['rien reçu encore', 'nothing received yet'],
  'device-last': ['dernière réception : {moment}', 'last received {moment}'],
  'device-strikes': [
    '{count} refus du service de notification ({status})',
    '{count} refusals of the notification service ({status})',
  ],
  'device-off': ['en pause', 'paused'],
  'device-name': ['Nom de cet appareil', 'Name of this device'],
  rename: ['Renommer', 'Rename'],
  pause: ['Mettre en pause', 'Pause'],
  resume: ['Reprendre', 'Resume'],
  test: ['Essayer', 'Try'],
  remove: ['Retirer', 'Remove'],
  'test-pending': ['Essai envoyé, en attente…', 'Test sent, waiting…'],
  'test-sent': [
    'Remis au service de notification : il devrait s’afficher dans un instant.',
    'Handed to the notification service: it should appear in a moment.',
  ],
  'test-shown': ['L’appareil l’affiche.', 'The device shows it.'],
  'test-retrying': [
    'Le service de notification ne répond pas ({status}) ; nous réessayons.',
    'The notification service does not answer ({status}); we try again.',
  ],
  'test-failed': [
    'Le service de notification refuse ({status}).',
    'The notification service refuses ({status}).',
  ],
  'test-gone': [
    'L’appareil n’est plus abonné ; il a été retiré.',
    'The device is subscribed no more; it was removed.',
  ],
  'test-expired': ['L’essai n’a pas pu être remis.', 'The test could not be delivered.'],
  'test-refused': ['Trop d’essais : attendez une minute.', 'Too many tests: wait a minute.'],
  wishes: ['Quand me prévenir', 'When to tell me'],
  'quiet-on': ['Ne pas me déranger', 'Do not disturb me'],
  'quiet-from': ['de', 'from'],
  'quiet-to': ['à', 'to'],
  'quiet-help': [
    'Ce qui n’est pas urgent attend la fin de ces heures (heure de cet appareil : {zone}).',
    'What is not urgent waits until these hours end (time of this device: {zone}).',
  ],
  services: ['Qui peut me prévenir', 'Who may notify me'],
  save: ['Enregistrer', 'Save'],
  saved: ['Enregistré.', 'Saved.'],
  'token-missing': [
    'Ouvrez cette page depuis votre portail : lui seul sait qui vous êtes.',
    'Open this page from your portal: it alone knows who you are.',
  ],
  'token-expired': [
    'Votre session est terminée. Revenez à cette page depuis votre portail.',
    'Your session is over. Come back to this page from your portal.',
  ],
  offline: [
    'Pas de réseau : cette page réessaie toute seule.',
    'No network: this page tries again by itself.',
  ],
  failed: ['Cela n’a pas marché : {reason}', 'That did not work: {reason}'],
});

export type TextKey = keyof (typeof words)['fr'];

export type NotificationTexts = PageTexts<TextKey>;
