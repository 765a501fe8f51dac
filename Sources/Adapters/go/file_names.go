package nocturne

import "unicode/utf8"

// On Linux, a path is any bytes. On the wire, a byte that is not UTF-8 is one of the last 128
// characters of Unicode. If a path has such a character itself, each of its bytes is written so.
const byteOffset, firstByte = 0x10FF00, 0x10FF80

func pathToWire(path string) string {
	text := make([]byte, 0, len(path))
	for path != "" {
		character, size := utf8.DecodeRuneInString(path)
		if character >= firstByte || character == utf8.RuneError && size == 1 {
			character, size = byteOffset+rune(path[0]), 1
		}
		text, path = utf8.AppendRune(text, character), path[size:]
	}
	return string(text)
}

func pathFromWire(text string) string {
	path := make([]byte, 0, len(text))
	for _, character := range text {
		if character >= firstByte {
			path = append(path, byte(character-byteOffset))
		} else {
			path = utf8.AppendRune(path, character)
		}
	}
	return string(path)
}
