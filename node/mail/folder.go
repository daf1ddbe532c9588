package mail

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"motcua/directory"
)

// InFolder, followed by the whole path of a folder, stands in the place of a mail server or a gateway. Each notice is
// then written to a file there, and nobody is sent anything. It is for demonstrations and training.
const InFolder = "file://"

func checkFolder(dir string) error {
	if info, err := os.Stat(dir); err != nil || !info.IsDir() || !filepath.IsAbs(dir) {
		return fmt.Errorf("folder for notices %q: want %s and the whole path of a folder that exists", dir, InFolder)
	}
	return nil
}

// folderLine writes notices as people read them.
type folderLine struct {
	dir     string
	channel Channel
}

// Send implements Line.
func (l folderLine) Send(_ context.Context, to string, n Notice) error {
	text := "To: " + international(to) + "\n\n" + n.Short() + "\n"
	if l.channel == Email {
		text = "To: " + to + "\nSubject: " + n.Subject() + "\n\n" + n.Text()
	}
	name := fmt.Sprintf("%s-%s-%.8s.txt", time.Now().In(directory.Zone).Format("20060102-150405"), l.channel, n.ID())
	return os.WriteFile(filepath.Join(l.dir, name), []byte(text), 0o600)
}

// Close implements Line.
func (folderLine) Close() error { return nil }
