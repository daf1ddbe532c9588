package testenv

import "runtime"

// HasModes tells whether the mode of a file says who may read it. On Windows an access list does.
const HasModes = runtime.GOOS != "windows"
