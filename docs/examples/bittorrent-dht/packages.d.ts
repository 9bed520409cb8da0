// This package has no types.
declare module 'bittorrent-dht';
