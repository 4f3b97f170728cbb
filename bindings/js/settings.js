/* global Module, ENV, FS */
// Emscripten treats every standard stream as a terminal and does not pass on the environment.
Module.preRun = () => {
    if (process.env.NO_COLOR) ENV.NO_COLOR = '1';
};
Module.onRuntimeInitialized = () => {
    for (const descriptor of [0, 1, 2]) FS.streams[descriptor].tty = require('node:tty').isatty(descriptor);
};
