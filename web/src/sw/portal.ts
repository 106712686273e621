import { listenToPushMessages } from './push';

// A portal on another site loads this into its service worker with importScripts('https://…/push/sw.js').
listenToPushMessages();
