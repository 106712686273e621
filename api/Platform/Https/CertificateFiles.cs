using System.Net.Security;

namespace Actors.Api.Https;

/// <summary>Serves the renewed contents of the certificate files in Kestrel's settings, without a restart.</summary>
/// <remarks>Kestrel reads these files only at startup, and still decides which endpoint uses which of them.</remarks>
internal sealed class CertificateFiles : PeriodicService
{
    private readonly List<CertificateFile> _files;

    public CertificateFiles(
        IConfiguration configuration,
        IHostEnvironment environment,
        TimeProvider time,
        ILogger<CertificateFiles> logger
    )
        : base(TimeSpan.FromSeconds(10), time, logger)
    {
        var sections = configuration
            .GetSection("Kestrel:Endpoints")
            .GetChildren()
            .Select(endpoint => endpoint.GetSection("Certificate"))
            .Append(configuration.GetSection("Kestrel:Certificates:Default"));
        _files =
        [
            .. sections
                .Where(section => !string.IsNullOrEmpty(section["Path"]))
                .Select(section => new CertificateFile(
                    GetPath(section["Path"])!,
                    GetPath(section["KeyPath"]),
                    section["Password"]
                )),
        ];
        Reload();

        string? GetPath(string? path) =>
            string.IsNullOrEmpty(path) ? null : Path.Combine(environment.ContentRootPath, path);
    }

    public IReadOnlyList<CertificateState> States => _files.ConvertAll(file => file.State);

    protected override bool IgnoresRestoreGate => true;

    public override Task StartAsync(CancellationToken cancellationToken) =>
        _files.Count == 0 ? Task.CompletedTask : base.StartAsync(cancellationToken);

    /// <summary>Replaces the certificate that Kestrel has chosen for a handshake with its successor.</summary>
    public void Apply(SslServerAuthenticationOptions handshake)
    {
        var chosen = handshake.ServerCertificateContext?.TargetCertificate ?? handshake.ServerCertificate;
        if (chosen is not null && _files.Find(file => file.HasHeld(chosen)) is { Current: { } current })
        {
            handshake.ServerCertificate = null;
            handshake.ServerCertificateContext = current;
        }
    }

    public void Reload() => _files.ForEach(file => file.Reload());

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        Reload();
        return Task.CompletedTask;
    }
}
