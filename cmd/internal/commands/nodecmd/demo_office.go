package nodecmd

import (
	"context"
	"path/filepath"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo"
)

// demoNode reaches the node of an office of the running demo, for the flag --office.
func demoNode(ctx context.Context, office string) (*adminsocket.Client, error) {
	s, err := demo.GetStatus(ctx, "")
	if err != nil {
		return nil, err
	}
	code, err := s.Find(office)
	if err != nil {
		return nil, err
	}
	return adminsocket.NewClient(filepath.Join(s.Dir, code))
}

// demoOffices returns the codes of offices of the running demo, which may be given by their short names.
func demoOffices(ctx context.Context, names []string) ([]string, error) {
	s, err := demo.GetStatus(ctx, "")
	codes := make([]string, len(names))
	for i := 0; i < len(names) && err == nil; i++ {
		codes[i], err = s.Find(names[i])
	}
	return codes, err
}
