package https

import (
	"context"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/x509"
	"fmt"
	"net"
	"slices"
	"time"

	"motcua/crypto/ca"
	"motcua/directory/provision"
	"motcua/directory/settings"
	"motcua/node/base/sorting"
)

// claim has the province pass this portal's browsers on. It is repeated daily: a restored directory may have lost it.
func (k *Keeper) claim(ctx context.Context) error {
	if net.ParseIP(k.cfg.Host) != nil || k.cfg.Now().Sub(k.claimed).Abs() < 24*time.Hour {
		return nil
	}
	_, err := k.cfg.Province(ctx, provision.Request{Hosts: []string{k.cfg.Host}})
	if err == nil {
		k.claimed = k.cfg.Now()
	}
	return err
}

func (k *Keeper) renewProvince(ctx context.Context, rootText string) error {
	if rootText == "" {
		return nil
	}
	root, err := ca.ParseRoot(rootText)
	if err != nil {
		return err
	}
	hosts := k.hosts(root)
	order := fmt.Sprintf("%x %s", root.SubjectKeyId, hosts)
	if len(hosts) > 0 && !k.fresh(FromProvince, order, renewProvinceAt) {
		key, request, err := newRequest()
		if err != nil {
			return err
		}
		der, err := k.cfg.Province(ctx, provision.Request{Hosts: hosts, Key: request})
		if err == nil {
			err = k.keep(FromProvince, order, key, der)
		}
		if err != nil {
			return err
		}
	}
	if source, _ := k.best(k.cfg.Host); source == fromSelf && !k.cfg.Proxied {
		return fmt.Errorf("%s is neither below %s nor a private address", k.cfg.Host, root.Domain())
	}
	return nil
}

// leftToProxy tells whether browsers get the portal's certificate from a proxy, and this node need not have one.
func (k *Keeper) leftToProxy() bool {
	s, _ := k.cfg.Settings()
	root, err := ca.ParseRoot(s.Authority)
	return k.cfg.Proxied && (err != nil || !root.Covers(k.cfg.Host))
}

// hosts are the portal and this machine's IPv4 addresses, as far as an authority covers them. With the line cut no
// name may be found, and the office's PCs come by address.
func (k *Keeper) hosts(root ca.Root) []string {
	hosts := []string{k.cfg.Host}
	all, _ := k.cfg.Addresses() // without them the portal still has its certificate
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil {
			hosts = append(hosts, n.IP.String())
		}
	}
	for _, url := range k.cfg.Aliases { // a router's address is on no interface
		if host := settings.Host(url); net.ParseIP(host) != nil {
			hosts = append(hosts, host)
		}
	}
	hosts = slices.DeleteFunc(hosts, func(host string) bool { return !root.Covers(host) })
	hosts = hosts[:min(len(hosts), provision.MaxHosts)]
	sorting.Sort(hosts)
	return slices.Compact(hosts)
}

// newRequest makes a key and its PKCS #10 request.
func newRequest(names ...string) (*ecdsa.PrivateKey, []byte, error) {
	key, err := ca.NewKey()
	if err != nil {
		return nil, nil, err
	}
	request, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{DNSNames: names}, key)
	return key, request, err
}
