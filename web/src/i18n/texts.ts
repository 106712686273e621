import { createDictionaries } from '../ui/page-texts';

/** The texts of the reader page. */
export const words = createDictionaries(['fr', 'en'], {
  'language.switch': ['English', 'Français'],
  'language.label': ['EN: English', 'FR : français'],
  'language.short': ['EN', 'FR'],

  'state.online': ['En ligne', 'Online'],
  'state.offline': ['Hors ligne', 'Offline'],
  'state.slow': ['Sans réponse', 'No answer'],
  'sync.never': ['Pas encore synchronisé', 'Not synchronised yet'],
  'sync.last': ['Dernière synchronisation {ago}', 'Last synchronisation {ago}'],
  'sync.stale': [
    'Réponses peut-être dépassées : dernière synchronisation {ago}',
    'Answers may be out of date: last synchronisation {ago}',
  ],
  'sync.incomplete': [
    'Données incomplètes : connectez ce lecteur à internet',
    'Data incomplete: connect this scanner to the internet',
  ],
  'sync.now': ['Synchroniser maintenant', 'Synchronise now'],
  'sync.downloading': ['Données incomplètes : téléchargement…', 'Data incomplete: downloading…'],
  'pending.none': ['Tout est envoyé', 'Everything is sent'],
  'pending.one': ['{count} scan en attente', '{count} scan waiting'],
  'pending.other': ['{count} scans en attente', '{count} scans waiting'],

  'mode.scan': ['Scanner', 'Scan'],
  'mode.code': ['Code', 'Code'],
  'mode.search': ['Nom', 'Name'],
  'scan.start': ['Démarrer la caméra', 'Start the camera'],
  'scan.hint': ['Placez le QR code dans le cadre', 'Hold the QR code inside the frame'],
  'scan.checking': ['Vérification…', 'Checking…'],
  'scan.wedge': [
    'Un lecteur de codes-barres branché fonctionne aussi, à tout moment.',
    'A plugged-in barcode scanner works too, at any time.',
  ],
  'scan.torch-on': ['Allumer la lampe', 'Turn the light on'],
  'scan.torch-off': ['Éteindre la lampe', 'Turn the light off'],
  'scan.switch': ['Changer de caméra', 'Change camera'],
  'scan.stop': ['Arrêter la caméra', 'Stop the camera'],
  'scan.sound-on': ['Activer le son', 'Turn the sound on'],
  'scan.sound-off': ['Couper le son', 'Turn the sound off'],
  'direction.label': ['Sens des scans', 'Direction of scans'],
  'direction.entry': ['Entrées', 'Entries'],
  'direction.exit': ['Sorties', 'Exits'],
  'scan.last': ['{time} · {name}', '{time} · {name}'],
  'scan.undo': ['Annuler', 'Undo'],
  'counter.inside': ['Dedans : {inside}', 'Inside: {inside}'],
  'counter.of': ['Dedans : {inside} sur {limit}', 'Inside: {inside} of {limit}'],
  'counter.about': ['environ {number}', 'about {number}'],
  'counter.age': ['{text} (autres portes : {ago})', '{text} (other doors: {ago})'],
  'counter.estimate': [
    'Estimation : le dernier compte du serveur, plus les scans faits depuis, ici et aux portes reliées. Ceux des autres portes manquent.',
    'An estimate: the server’s last count, plus the scans made since, here and at connected doors. Those of other doors are missing.',
  ],
  'counter.title': ['Présents et portes', 'Inside, and the gates'],
  'counter.totals': ['Entrées : {entries} · sorties : {exits}', 'Entries: {entries} · exits: {exits}'],
  'counter.heard': ['Compté {ago}', 'Counted {ago}'],
  'counter.none': ['Aucune porte n’a encore compté.', 'No gate has counted yet.'],
  'counter.readers': ['Autres lecteurs', 'Other readers'],
  'counter.reader-contact': ['en contact {ago}', 'in contact {ago}'],
  'counter.reader-scan': ['dernier scan {ago}', 'last scan {ago}'],
  'counter.reader-none': [
    'Aucun autre lecteur ne s’est encore manifesté.',
    'No other reader has been heard of yet.',
  ],
  'counter.close': ['Fermer', 'Close'],
  'doors.title': ['Autres portes', 'Other doors'],
  'doors.text': [
    'Les téléphones reliés se disent qui ils ont vu, même sans internet. Gardez cette page ouverte et l’écran allumé.',
    'Connected phones tell each other whom they saw, even without internet. Keep this page open and the screen on.',
  ],
  'doors.advice': [
    'Pas d’internet. Reliez ce téléphone à l’autre porte, pour que personne n’entre deux fois.',
    'No internet. Connect with the other door, so that nobody gets in twice.',
  ],
  'doors.advice-alone': [
    'Pas d’internet. S’il y a une autre porte, reliez-y ce téléphone : personne n’entrera deux fois.',
    'No internet. If there is another door, connect with it, so that nobody gets in twice.',
  ],
  'doors.connect': ['Relier', 'Connect'],
  'doors.linked': ['Relié à {name}', 'Connected with {name}'],
  'doors.broken': [
    '{name} : hors de portée ({ago}). Reconnexion…',
    '{name}: out of reach ({ago}). Reconnecting…',
  ],
  'doors.relayed': ['{name} : par relais, {ago}', '{name}: relayed, {ago}'],
  'doors.server': ['{name} : en ligne', '{name}: online'],
  'doors.silent': ['{name} : dernières nouvelles {ago}', '{name}: last heard {ago}'],
  'doors.more.one': ['et {count} autre', 'and {count} more'],
  'doors.more.other': ['et {count} autres', 'and {count} more'],
  'doors.long.linked': [
    'Relié directement : ses scans arrivent aussitôt, même sans internet.',
    'Connected directly: its scans arrive at once, even without internet.',
  ],
  'doors.long.broken': [
    'Hors de portée ; dernières nouvelles {ago}. Si cela dure, reliez les téléphones à nouveau.',
    'Out of reach; last heard {ago}. If it lasts, connect the phones again.',
  ],
  'doors.long.relayed': [
    'Ses scans arrivent par un autre téléphone ; dernières nouvelles {ago}.',
    'Its scans come through another phone; last heard {ago}.',
  ],
  'doors.long.server': [
    'Ses scans arrivent par internet seulement ; dernières nouvelles {ago}.',
    'Its scans come over the internet only; last heard {ago}.',
  ],
  'doors.long.silent': [
    'Dernières nouvelles {ago}. Ses scans depuis ne sont pas connus ici.',
    'Last heard {ago}. Its scans since then are not known here.',
  ],
  'pairing.title': ['Relier un téléphone', 'Connect a phone'],
  'pairing.code': ['QR code à faire scanner par l’autre téléphone', 'QR code for the other phone to scan'],
  'pairing.starting': ['Un instant…', 'One moment…'],
  'pairing.scan': [
    'Faites scanner ce code par l’autre téléphone, et scannez le sien. Les deux doivent être sur le même Wi-Fi.',
    'Let the other phone scan this code, and scan its code. Both must be on the same Wi-Fi.',
  ],
  'pairing.again': [
    'Faites d’abord scanner ce code par l’autre téléphone, puis scannez le sien à nouveau.',
    'Let the other phone scan this code first, then scan its code again.',
  ],
  'pairing.scanned': [
    'Son code est lu. Faites-lui scanner celui-ci, si ce n’est pas déjà fait.',
    'Its code is read. Let it scan this one, if it has not yet.',
  ],
  'pairing.unreachable': [
    'Les deux ont scanné ? Alors ces téléphones ne peuvent pas se joindre. Activez le partage de connexion sur l’un, connectez-y l’autre, puis réessayez.',
    'Have both scanned? Then these phones can’t reach each other. Turn on the hotspot on one, join it with the other, and try again.',
  ],
  'pairing.no-network': [
    'Ce téléphone n’est sur aucun Wi-Fi. Rejoignez celui de l’autre et réessayez. S’il partage sa connexion, scannez quand même.',
    'This phone is on no Wi-Fi. Join the other’s and try again. If it is the hotspot, scan all the same.',
  ],
  'pairing.done': ['Relié à {name}', 'Connected with {name}'],
  'pairing.stranger': [
    'L’autre téléphone n’est pas un lecteur de cet événement. Aucun scan n’a été échangé.',
    'The other phone is not a reader of this event. No scan was shared.',
  ],
  'pairing.ended': [
    'Le lecteur de l’autre téléphone est arrêté, ou sans internet depuis trop longtemps. Aucun scan n’a été échangé.',
    'The other phone’s reader was ended, or has been without internet for too long. No scan was shared.',
  ],
  'pairing.refused': [
    'L’autre téléphone refuse ce lecteur. Retrouvez internet un instant, ou demandez à l’organisateur.',
    'The other phone refuses this reader. Get online for a moment, or ask the organiser.',
  ],
  'pairing.no-pass': [
    'Ce téléphone est sans internet depuis trop longtemps pour être relié. Retrouvez internet un instant, puis réessayez.',
    'This phone has been without internet for too long to be connected. Get online for a moment, then try again.',
  ],
  'pairing.failed': [
    'La liaison a échoué. Réessayez sur les deux téléphones.',
    'The connection failed. Try again on both phones.',
  ],
  'kiosk.lock': ['Verrouiller en borne', 'Lock as a kiosk'],
  'kiosk.unlock': ['Déverrouiller', 'Unlock'],
  'kiosk.text': [
    'En borne, le lecteur scanne sans personne : réglages et listes sont cachés, les réponses s’effacent seules. Choisissez un code pour le déverrouiller.',
    'As a kiosk the reader scans with nobody beside it: settings and lists are hidden, answers go away by themselves. Choose a code to unlock it.',
  ],
  'kiosk.ask': ['Code de déverrouillage', 'Code to unlock'],
  'kiosk.start': ['Verrouiller', 'Lock'],
  'kiosk.short': ['Au moins 4 caractères.', 'At least 4 characters.'],
  'kiosk.wrong': ['Ce n’est pas le code.', 'That is not the code.'],
  'kiosk.wait': ['Trop d’essais : attendez {seconds} s.', 'Too many tries: wait {seconds} s.'],
  'kiosk.cancel': ['Annuler', 'Cancel'],
  'camera.denied': [
    'La caméra est refusée. Autorisez-la dans les réglages du site, puis réessayez.',
    'The camera is refused. Allow it in the settings of this site, then try again.',
  ],
  'camera.missing': [
    'Aucune caméra trouvée. Un lecteur de codes-barres ou le code à taper fonctionnent.',
    'No camera found. A barcode scanner or the typed code will do.',
  ],
  'camera.busy': [
    'La caméra est utilisée par une autre application.',
    'Another application uses the camera.',
  ],
  'camera.failed': ['La caméra ne démarre pas : {reason}', 'The camera does not start: {reason}'],
  'camera.starting': ['La caméra démarre…', 'The camera is starting…'],

  'code.label': ['Code imprimé sous le QR code', 'Code printed under the QR code'],
  'code.submit': ['Vérifier', 'Check'],
  'code.invalid': [
    'Un code a 8 caractères, par exemple 7K2M-9QXD.',
    'A code has 8 characters, for example 7K2M-9QXD.',
  ],
  'code.not-found': ['Aucun certificat n’a ce code.', 'No certificate has this code.'],
  'code.offline': [
    'Un code tapé a besoin du réseau : seul le serveur sait à qui il est. Scannez le QR code, ou réessayez.',
    'A typed code needs the network: only the server knows whose it is. Scan the QR code instead, or try again.',
  ],
  'code.limited': ['Trop d’essais. Attendez un moment.', 'Too many attempts. Wait a moment.'],
  'search.label': [
    'Nom, parmi les certificats connus de cet appareil',
    'Name, among the certificates this device knows',
  ],
  'search.none': [
    'Aucun certificat trouvé parmi les {count} connus de cet appareil.',
    'No certificate found among the {count} known to this device.',
  ],
  'search.empty': [
    'Cet appareil ne connaît encore aucun certificat.',
    'This device does not know any certificate yet.',
  ],
  'search.results.one': ['{count} trouvé', '{count} found'],
  'search.results.other': ['{count} trouvés', '{count} found'],
  'search.check': ['Vérifier', 'Check'],

  'answer.valid': ['Valable', 'Valid'],
  'answer.first': ['Première fois', 'First time'],
  'answer.first-local': ['Première fois sur cet appareil', 'First time on this device'],
  'answer.returning': ['De retour', 'Back again'],
  'answer.left': ['Sorti', 'Left'],
  'answer.left-local': ['Sortie notée sur cet appareil', 'Exit noted on this device'],
  'answer.undo': ['Annuler ce scan', 'Undo this scan'],
  'answer.full': ['Capacité atteinte : {inside} sur {limit}.', 'Capacity reached: {inside} of {limit}.'],
  'answer.seen': ['Déjà vu', 'Already seen'],
  'answer.refused': ['Refusé', 'Refused'],
  'answer.unconfirmed': ['Non confirmé', 'Not confirmed'],
  'answer.incomplete': ['Vérification incomplète', 'Not fully checked'],
  'answer.incomplete-reason': [
    'Ce billet est peut-être déjà utilisé ou révoqué : le lecteur n’a pas encore tout téléchargé.',
    'This ticket may already be used or revoked: the scanner has not downloaded everything yet.',
  ],
  'answer.incomplete-note': [
    'Ce lecteur n’a pas encore téléchargé tous les scans et billets.',
    'This scanner has not downloaded all scans and tickets yet.',
  ],
  'answer.local-mark': ['Hors ligne : vérifié ici seulement', 'Offline: checked here only'],
  'answer.linked-mark': ['Hors ligne : vérifié avec {names}', 'Offline: checked with {names}'],
  'answer.local-note': [
    'Scan enregistré, envoyé dès le retour du réseau.',
    'Scan saved, sent as soon as the network is back.',
  ],
  'answer.confirmed-own': [
    'C’est votre scan de {time}, maintenant confirmé.',
    'This is your scan of {time}, now confirmed.',
  ],
  'answer.unconfirmed-note': [
    'Certificat authentique et scan enregistré, mais le serveur n’a pas répondu. Attendez ou présentez le code à nouveau.',
    'The certificate is genuine and the scan is saved, but the server did not answer. Wait, or show the code again.',
  ],
  'answer.unconfirmed-again': [
    'C’est votre scan de {time}, toujours sans réponse du serveur.',
    'This is your scan of {time}, still without an answer from the server.',
  ],
  'answer.seen-by': ['Vu {ago} par {reader} ({time})', 'Seen {ago} by {reader} ({time})'],
  'answer.seen-by-you': [
    'Vu {ago} par vous, sur ce lecteur ({time})',
    'Seen {ago} by you, on this reader ({time})',
  ],
  'answer.seen-pending': ['Ce scan attend encore d’être envoyé.', 'That scan is still waiting to be sent.'],
  'answer.seen-unknown': ['Déjà vu par un autre lecteur', 'Already seen by another reader'],
  'answer.outdated': [
    'QR code dépassé : les données affichées sont les plus récentes connues.',
    'Outdated QR code: the newest known data are shown.',
  ],
  'answer.valid-until': ['Valable jusqu’au {time}', 'Valid until {time}'],
  'answer.metadata': ['Informations réservées', 'Restricted information'],
  'answer.metadata-offline': [
    'Informations réservées : indisponibles pour le moment',
    'Restricted information: not available right now',
  ],
  'answer.nameless': ['Certificat {id}', 'Certificate {id}'],
  'answer.dismiss': ['Suivant', 'Next'],

  'refused.malformed': ['Ce code n’est pas un certificat.', 'This code is not a certificate.'],
  'refused.too-large': [
    'Ce code est trop grand pour être un certificat.',
    'This code is too large to be a certificate.',
  ],
  'refused.forged': [
    'Signature fausse : certificat falsifié ou abîmé.',
    'Wrong signature: the certificate is forged or damaged.',
  ],
  'refused.foreign': [
    'Signature inconnue : certificat d’une autre campagne, ou falsifié.',
    'Unknown signature: a certificate of another campaign, or a forged one.',
  ],
  'refused.expired': ['Certificat expiré depuis le {time}.', 'Certificate expired since {time}.'],
  'refused.early': [
    'Certificat valable seulement à partir du {time}.',
    'Certificate not valid before {time}.',
  ],
  'refused.revoked': ['Certificat révoqué.', 'Certificate revoked.'],
  'refused.absent': ['Ce certificat n’est pas à l’intérieur.', 'This certificate is not inside.'],
  'refused.direction': [
    'Ce lecteur n’est pas autorisé à scanner dans ce sens.',
    'This scanner is not allowed to scan in this direction.',
  ],
  'refused.unknown': [
    'Le serveur ne connaît pas ce certificat.',
    'The server does not know this certificate.',
  ],
  'refused.not-saved': [
    'Le scan n’a pas pu être enregistré sur cet appareil : ne laissez pas entrer. {reason}',
    'The scan could not be saved on this device: do not let in. {reason}',
  ],

  'review.button.one': ['{count} point à vérifier', '{count} point to check'],
  'review.button.other': ['{count} points à vérifier', '{count} points to check'],
  'review.title': ['À vérifier', 'To check'],
  'review.empty': ['Rien à vérifier.', 'Nothing to check.'],
  'review.resolve': ['C’est réglé', 'Dealt with'],
  'review.close': ['Fermer', 'Close'],
  'review.conflict': ['Vu deux fois', 'Seen twice'],
  'review.conflict-text': [
    'D’abord {firstTime} par {firstReader}, puis {laterTime} par {laterReader}.',
    'First {firstTime} by {firstReader}, then {laterTime} by {laterReader}.',
  ],
  'review.refused-later': ['Accepté hors ligne, refusé ensuite', 'Accepted offline, refused afterwards'],
  'review.not-taken': ['Scan que le serveur n’accepte pas', 'Scan that the server does not accept'],
  'review.you': ['vous', 'you'],
  'review.unknown-reader': ['un autre lecteur', 'another reader'],

  'notice.install': [
    'Sur l’écran d’accueil, ce lecteur s’ouvre d’un geste, même sans réseau.',
    'On the home screen this reader opens with one tap, even without a network.',
  ],
  'notice.install-action': ['Installer', 'Install'],
  'notice.later': ['Plus tard', 'Later'],
  'notice.update': [
    'Nouvelle version prête : rechargez la page quand personne n’attend.',
    'New version ready: reload when nobody is waiting.',
  ],
  'notice.update-action': ['Recharger', 'Reload'],
  'notice.offline-ready': [
    'Ce lecteur fonctionne maintenant aussi sans réseau.',
    'This reader now works without a network too.',
  ],
  'notice.eviction': [
    'Scans non envoyés : ce navigateur pourrait les effacer avant le retour du réseau.',
    'Unsent scans: this browser could erase them before the network is back.',
  ],
  'notice.eviction-refused': [
    'Scans non envoyés, que ce navigateur refuse de protéger : installez le lecteur ou retrouvez le réseau avant de fermer.',
    'Unsent scans, which this browser refuses to protect: install the reader, or get back online before closing.',
  ],
  'notice.memory': [
    'Ce navigateur bloque les données du site. Le lecteur scanne, mais ne s’ouvre pas sans réseau ; fermé ou rechargé, il perd les scans non envoyés et le verrouillage en borne.',
    'This browser blocks site data. The reader scans, but does not open without a network; closed or reloaded, it loses unsent scans and the kiosk lock.',
  ],
  'notice.memory-unsent': [
    'Scans non envoyés : gardez cette page ouverte jusqu’au retour du réseau.',
    'Unsent scans: keep this page open until the network is back.',
  ],
  'notice.protect': ['Les protéger', 'Protect them'],
  'notice.evicted': [
    'Ce navigateur a effacé les données du lecteur. Des scans non envoyés ont pu être perdus : prévenez l’organisateur.',
    'This browser erased the reader’s data. Scans that were not sent may be lost: tell the organiser.',
  ],
  'notice.understood': ['Compris', 'Understood'],
  'notice.refused': [
    'Le serveur n’accepte pas les scans de ce lecteur : {reason} Ils restent gardés sur cet appareil.',
    'The server refuses the scans of this reader: {reason} They are kept on this device.',
  ],
  'notice.database': [
    'Le stockage de cet appareil ne répond pas : aucun scan ne peut être enregistré. Fermez les autres onglets ou redémarrez le navigateur.',
    'The storage of this device does not answer: no scan can be saved. Close the other tabs or restart the browser.',
  ],
  'notice.conflict': ['Un certificat a été vu deux fois.', 'A certificate was seen twice.'],
  'notice.undone': ['Scan annulé.', 'Scan undone.'],
  'notice.full': [
    'Capacité atteinte : {inside} personnes sur {limit}.',
    'Capacity reached: {inside} of {limit} inside.',
  ],
  'notice.see': ['Voir', 'Show'],

  'fatal.insecure': [
    'Ce lecteur ne peut pas scanner ici : la caméra et le mode hors ligne exigent une adresse https ; demandez à l’organisateur un lien qui commence par https://.',
    'This reader cannot scan here: the camera and the offline mode need an https address; ask the organiser for a link that begins with https://.',
  ],
  'fatal.unknown.title': ['Lecteur inconnu', 'Unknown reader'],
  'fatal.unknown': [
    'Ce lien de lecteur n’existe pas ou plus. Vérifiez-le auprès de votre organisateur.',
    'This reader link does not exist, or no longer. Check it with your organiser.',
  ],
  'fatal.expired.title': ['Lecteur expiré', 'Reader expired'],
  'fatal.expired': [
    'Ce lecteur n’est plus utilisable depuis le {time}.',
    'This reader has not been usable since {time}.',
  ],
  'fatal.early.title': ['Lecteur pas encore ouvert', 'Reader not open yet'],
  'fatal.early': [
    'Ce lecteur sera utilisable à partir du {time}.',
    'This reader will be usable from {time}.',
  ],
  'fatal.refused.title': ['Lecteur refusé', 'Reader refused'],
  'fatal.refused': ['Le serveur refuse ce lecteur : {reason}', 'The server refuses this reader: {reason}'],
  'fatal.offline.title': ['Pas de réseau', 'No network'],
  'fatal.offline': [
    'La première ouverture d’un lecteur a besoin du réseau. Cette page réessaie toute seule et s’ouvrira dès son retour.',
    'The first opening of a reader needs the network. This page tries again by itself and opens as soon as it is back.',
  ],
  'fatal.storage.title': ['Stockage indisponible', 'Storage unavailable'],
  'fatal.storage': [
    'Ce navigateur n’autorise pas l’enregistrement sur l’appareil (navigation privée ?). Sans lui un scan pourrait se perdre.',
    'This browser does not allow saving on the device (private browsing?). Without it a scan could get lost.',
  ],
  'reason.reader_unknown': ['il ne le connaît pas.', 'it does not know it.'],
  'reason.reader_expired': ['sa validité est terminée.', 'its validity has ended.'],
  'reason.reader_early': ['sa validité n’a pas commencé.', 'its validity has not begun.'],
  'reason.reader_not_tallying': ['il ne pointe plus.', 'it does not tally any more.'],
  'fatal.pending.one': [
    '{count} scan non envoyé est gardé sur cet appareil.',
    '{count} unsent scan is kept on this device.',
  ],
  'fatal.pending.other': [
    '{count} scans non envoyés sont gardés sur cet appareil.',
    '{count} unsent scans are kept on this device.',
  ],
  'fatal.retry': ['Réessayer', 'Try again'],

  'time.now': ['à l’instant', 'just now'],
  loading: ['Ouverture du lecteur…', 'Opening the reader…'],
});

export type MessageKey = keyof (typeof words)['fr'];
