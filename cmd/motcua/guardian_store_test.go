//go:build e2e

package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"motcua/crypto/testenv"
)

const storeID, storeSecret = "motcua", "7Yq2-secret-of-the-store"

func writeText(t *testing.T, dir, name, text string) string {
	t.Helper()
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// startS3 runs SeaweedFS on loopback, at eight ports from base on, with the bucket "backups".
func startS3(t *testing.T, base int) (*minio.Client, string) {
	t.Helper()
	dir := shortTemp(t)
	users := writeText(t, dir, "s3.json", fmt.Sprintf(`{"identities": [{"name": "motcua", "actions": ["Admin"],
		"credentials": [{"accessKey": %q, "secretKey": %q}]}]}`, storeID, storeSecret))
	args := []string{
		"server", "-dir=" + dir, "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-s3.ip.bind=127.0.0.1", "-master.telemetry=false",
		"-s3", "-s3.config=" + users, "-s3.port.iceberg=0", "-master.volumeSizeLimitMB=16", "-volume.max=32",
		"-volume.minFreeSpace=0", "-filer.localSocket=" + dir + "/f.sock", "-s3.localSocket=" + dir + "/s.sock",
	}
	for i, part := range []string{"s3", "master", "volume", "filer"} {
		args = append(args, fmt.Sprintf("-%s.port=%d", part, base+i), fmt.Sprintf("-%s.port.grpc=%d", part, base+4+i))
	}
	var log bytes.Buffer
	weed := exec.Command(testenv.Installed(t, "seaweedfs/bin/weed"), args...)
	weed.Dir, weed.Stderr = dir, &log
	if err := weed.Start(); err != nil {
		t.Fatal(err)
	}
	stop := func() { weed.Process.Kill(); weed.Wait() }
	t.Cleanup(stop)
	host := "127.0.0.1:" + itoa(base)
	c, err := minio.New(host, &minio.Options{Creds: credentials.NewStaticV4(storeID, storeSecret, ""), MaxRetries: 1})
	if err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(3 * patience); ; <-time.After(300 * time.Millisecond) {
		c.MakeBucket(t.Context(), "backups", minio.MakeBucketOptions{}) // the upload tells whether it is there
		_, err := c.PutObject(t.Context(), "backups", "ready", strings.NewReader("1"), 1, minio.PutObjectOptions{})
		if err == nil {
			return c, "http://" + host
		}
		if time.Now().After(deadline) {
			stop()
			t.Fatalf("the store has not started: %v\n%s", err, &log)
		}
	}
}

// TestAStoreGuardsAnOffice follows deploy/manual/province/backup-and-recovery.md with a real S3 server: backup,
// drill, and a restore onto an empty machine that brings the settings back.
func TestAStoreGuardsAnOffice(t *testing.T) {
	t.Parallel()
	dir, base := shortTemp(t), freePorts(t)
	at := func(i int) string { return "127.0.0.1:" + itoa(base+i) }
	data, genesis, machine := filepath.Join(dir, "directory"), filepath.Join(dir, "genesis"), filepath.Join(dir, "node")
	fine(t, "directory", "init", "--data", data, "--name", "dir-1", "--addr", at(0))
	fine(t, "directory", "found", "--out", genesis, "--province", "Khánh Hòa", "--prefix", "H32",
		filepath.Join(data, "dir-1.card"))
	background(t, "directory", "serve", "--data", data, "--listen", at(0), "--genesis", genesis)
	fine(t, "catalogue", "publish", "--state", "2019", "--data", data)
	shares := holdCeremony(t, dir, data, genesis+".recovery")
	s3, url := startS3(t, base+10)

	change := func(what string, more ...string) []string {
		return append([]string{"guardian", what, "--data", data, "--author", "An", "--decision", "12/KH"}, more...)
	}
	keys := writeText(t, dir, "keys", storeID+"\r\n"+storeSecret+"\r\n")
	refused(t, "cannot be used",
		change("store", "--url", url+"/backups", "--keys", writeText(t, dir, "wrong", "a\nb\n"), "main")...)
	fine(t, change("store", "--url", url+"/backups/kh", "--keys", keys, "main")...)
	fine(t, change("choose", "--all", "s3:main")...)
	fine(t, change("limits", "--quota", "700")...)

	token := func() string {
		text, _, _ := strings.Cut(fine(t, "office", "token", "--data", data, "H32.22736"), "\n")
		return text
	}
	fine(t, "node", "enrol", "--data", machine, "--addr", at(1), token())
	bankToken := writeText(t, machine, "bank-token", "token-of-the-bank")
	writeText(t, machine, "bank.json", fmt.Sprintf(`{"url": "http://%s/bank", "secret": %q}`, at(2), bankToken))
	t.Run("until it burns", func(t *testing.T) {
		background(t, "node", "serve", "--data", machine, "--listen", at(1), "--http", at(1))
		awaitWords(t, "of 700 GiB at s3:main", "node", "doctor", "--data", machine)
		awaitWords(t, "The backup restores", "node", "restore", "--data", machine, "--verify")
		awaitWords(t, "H32.22736  s3:main", "guardian", "show", "--data", data)
		t.Log(fine(t, "guardian", "show", "--data", data))

		export := []string{"node", "export", "--data", machine, "--all", t.TempDir(), "--recipient", "Sở", "--basis", "12"}
		fine(t, export...)
		refused(t, "not empty", export...)
	})
	err := filepath.WalkDir(machine, func(path string, _ fs.DirEntry, err error) error {
		if b, _ := os.ReadFile(path); bytes.Contains(b, []byte(storeSecret)) {
			t.Errorf("%s has the store's secret", path)
		}
		return err
	})
	if err != nil || os.RemoveAll(machine) != nil {
		t.Fatal("the machine has not burnt: ", err)
	}
	if out := fine(t, "guardian", "show", "--data", data, "--json"); strings.Contains(out, storeSecret) {
		t.Error(out)
	}

	fine(t, "key", "revoke", "--data", data, "--reason", "cháy trụ sở", "H32.22736")
	fine(t, "restore", "--data", machine, "--addr", at(1), token())
	answer := filepath.Join(dir, "answer")
	fine(t, append([]string{
		"recovery", "open", "--request", filepath.Join(machine, "restore", "request"), "--answer", answer,
		"--machine", keysOf(t, data)[0].Key,
	}, shares[2:]...)...)
	if out := fine(t, "node", "restore", "--data", machine, "--answer", answer); !strings.Contains(out, "bank.json") {
		t.Error(out)
	}
	if back, _ := filepath.Glob(filepath.Join(machine, "restored", "*", "bank-token")); len(back) != 1 {
		t.Error("the bank's token is not back")
	}

	background(t, "node", "serve", "--data", machine, "--listen", at(1), "--http", at(1))
	awaitWords(t, "at s3:main, up to", "node", "status", "--data", machine)
	fine(t, change("choose", "--all", "dir-1")...)
	awaitWords(t, "at dir-1, up to", "node", "status", "--data", machine)
	awaitWords(t, "keeps dropped backups until", "guardian", "list", "--data", data)
	awaitWords(t, "which nothing will delete", change("store", "--remove", "s3:main")...)
	awaitWords(t, "there is no store", change("store", "--remove", "s3:main")...)
	for v := range s3.ListObjectsIter(t.Context(), "backups", minio.ListObjectsOptions{Prefix: "kh/", Recursive: true}) {
		if strings.Contains(v.Key, "/segments/") {
			return
		}
	}
	t.Error("the store that was let go has deleted the backup at once")
}
