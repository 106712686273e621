namespace Actors.SystemKit;

/// <summary>
/// Something that a system test needs on the machine. <c>tests/prerequisites.txt</c> defines how to detect and install
/// each one, except <see cref="Root"/>.
/// </summary>
public enum Prerequisite
{
    /// <summary>The test process runs as root, which network namespaces and containers need.</summary>
    Root,
    Browser,
    Firefox,
    WebKit,
    Display,
    Network,
    Certutil,
    PostgreSql,
    Redis,
    FakeTime,
    Shell,
    Gpg,
    Poppler,
    CjkFonts,
    Converter,
    LibreOffice,
    Cups,
    Dovecot,
    Postfix,
    Rspamd,
    Nginx,
    PgBouncer,
    Tinyproxy,
    LemonLdap,
    Lintian,
    VeraPdf,
    Actionlint,
    HaProxy,
    Prometheus,
    Nspawn,
    Rclone,
    Podman,
    Debootstrap,

    /// <summary>
    /// Compose, etcd and the Kubernetes programs, or micromamba to fetch them into <c>artifacts/</c>.
    /// </summary>
    Kubernetes,
}
