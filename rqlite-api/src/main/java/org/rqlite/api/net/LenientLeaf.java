// SPDX-License-Identifier: Apache-2.0
package org.rqlite.api.net;

import java.math.BigInteger;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/// The first certificate of a chain without `keyUsage` and `nsCertType`, which Go ignores there and the JDK enforces.
///
/// Everything else is passed on, including the signed bytes, so the JDK still makes all of its other checks.
final class LenientLeaf extends X509Certificate {
    private static final long serialVersionUID = 1L;
    private static final String NETSCAPE_TYPE = "2.16.840.1.113730.1.1";

    private final X509Certificate leaf;

    private LenientLeaf(X509Certificate leaf) {
        this.leaf = leaf;
    }

    /// The same chain, with such a first certificate if the JDK could object to either extension.
    static X509Certificate[] in(X509Certificate[] chain) {
        var usage = chain[0].getKeyUsage();
        var signs = usage == null || usage[0];
        if (signs && chain[0].getExtensionValue(NETSCAPE_TYPE) == null) return chain;
        var lenient = chain.clone();
        lenient[0] = new LenientLeaf(chain[0]);
        return lenient;
    }

    @Override
    public boolean @Nullable [] getKeyUsage() {
        return null; // the JDK takes it for "any use"
    }

    @Override
    public byte @Nullable [] getExtensionValue(String oid) {
        return oid.equals(NETSCAPE_TYPE) ? null : leaf.getExtensionValue(oid);
    }

    @Override
    public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
        leaf.checkValidity();
    }

    @Override
    public void checkValidity(Date date) throws CertificateExpiredException, CertificateNotYetValidException {
        leaf.checkValidity(date);
    }

    @Override
    public int getVersion() {
        return leaf.getVersion();
    }

    @Override
    public BigInteger getSerialNumber() {
        return leaf.getSerialNumber();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return leaf.getIssuerX500Principal();
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return leaf.getSubjectX500Principal();
    }

    @Override
    public Date getNotBefore() {
        return leaf.getNotBefore();
    }

    @Override
    public Date getNotAfter() {
        return leaf.getNotAfter();
    }

    @Override
    public byte[] getTBSCertificate() throws CertificateEncodingException {
        return leaf.getTBSCertificate();
    }

    @Override
    public byte[] getSignature() {
        return leaf.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return leaf.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return leaf.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return leaf.getSigAlgParams();
    }

    @Override
    public boolean[] getIssuerUniqueID() {
        return leaf.getIssuerUniqueID();
    }

    @Override
    public boolean[] getSubjectUniqueID() {
        return leaf.getSubjectUniqueID();
    }

    @Override
    public List<String> getExtendedKeyUsage() throws CertificateParsingException {
        return leaf.getExtendedKeyUsage();
    }

    @Override
    public int getBasicConstraints() {
        return leaf.getBasicConstraints();
    }

    @Override
    public Collection<List<?>> getSubjectAlternativeNames() throws CertificateParsingException {
        return leaf.getSubjectAlternativeNames();
    }

    @Override
    public byte[] getEncoded() throws CertificateEncodingException {
        return leaf.getEncoded();
    }

    @Override
    public void verify(PublicKey key)
            throws CertificateException, NoSuchAlgorithmException, InvalidKeyException, NoSuchProviderException,
                    SignatureException {
        leaf.verify(key);
    }

    @Override
    public void verify(PublicKey key, String provider)
            throws CertificateException, NoSuchAlgorithmException, InvalidKeyException, NoSuchProviderException,
                    SignatureException {
        leaf.verify(key, provider);
    }

    @Override
    public PublicKey getPublicKey() {
        return leaf.getPublicKey();
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return leaf.hasUnsupportedCriticalExtension();
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        return leaf.getCriticalExtensionOIDs();
    }

    @Override
    public Set<String> getNonCriticalExtensionOIDs() {
        return leaf.getNonCriticalExtensionOIDs();
    }

    @Override
    public String toString() {
        return leaf.toString();
    }

    @Override
    @SuppressWarnings("deprecation") // the JDK asks for it
    public Principal getIssuerDN() {
        return leaf.getIssuerDN();
    }

    @Override
    @SuppressWarnings("deprecation") // the JDK asks for it
    public Principal getSubjectDN() {
        return leaf.getSubjectDN();
    }
}
