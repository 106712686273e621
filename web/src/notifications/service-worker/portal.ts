import { listenToPushMessages } from './push';

// This file is served as /push/sw.js. A portal's own service worker loads it with `importScripts`.
listenToPushMessages();
