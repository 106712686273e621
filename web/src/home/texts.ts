import { createDictionaries } from '../ui/page-texts';

export const words = createDictionaries(['fr', 'en'], {
  title: ['Actors', 'Actors'],
  lead: [
    'Le guichet public : contrôler des certificats, imprimer, rencontrer, être prévenu.',
    'The public counter: check certificates, print, meet, be notified.',
  ],
  'door.title': ['Je suis à une entrée', 'I am at a door'],
  'door.text': [
    'Ouvrez sur votre téléphone le lien de lecteur reçu de votre organisateur, ou filmez son QR code. Après la première ouverture, le lecteur fonctionne aussi sans réseau.',
    'Open the reader link from your organiser on your phone, or film its QR code. After the first opening the reader also works without a network.',
  ],
  'door.known': ['Lecteurs de cet appareil', 'Readers of this device'],
  'door.paste': ['Lien de lecteur', 'Reader link'],
  'door.open': ['Ouvrir le lecteur', 'Open the reader'],
  'door.invalid': ['Ce n’est pas un lien de lecteur de ce site.', 'This is not a reader link of this site.'],
  'print.title': ['J’imprime', 'I print'],
  'print.text': [
    'Envoyez un fichier, recevez un code, imprimez à une borne.',
    'Send a file, get a PIN, print it at a terminal.',
  ],
  'print.link': ['Envoyer un fichier', 'Send a file'],
  'permit.title': ['Je vérifie une autorisation de travail', 'I check a work permit'],
  'permit.text': [
    'Employeur, agent de contrôle ou titulaire : avec le numéro et la date de naissance, sachez si elle est valable aujourd’hui.',
    'Employer, inspector or holder: with its number and the date of birth, learn whether it is valid today.',
  ],
  'permit.link': ['Vérifier', 'Check'],
  'staff.title': ['Je travaille au guichet', 'I work at the counter'],
  'staff.text': [
    'Préparer et suivre un événement, aider à l’impression, organiser des réunions, envoyer des notifications, traiter les permis.',
    'Prepare and run an event, help with printing, arrange meetings, send notifications, handle permits.',
  ],
  'staff.link': ['Ouvrir la console', 'Open the console'],
  'developer.title': ['Je développe', 'I develop'],
  'developer.text': [
    'Toutes les routes, à lire et à essayer ; le document OpenAPI pour générer un client.',
    'Every route, to read and to try; the OpenAPI document to generate a client.',
  ],
  'developer.docs': ['Documentation de l’API', 'API documentation'],
  'developer.openapi': ['Document OpenAPI', 'OpenAPI document'],
});
