namespace Actors.Api.Tallying.Attendees;

/// <summary>The certificate that signs Wallet passes. Without it, no passes are offered.</summary>
internal sealed class WalletOptions : ISettings
{
    public static string Section => "Wallet";

    /// <summary>A PKCS #12 file with an Apple Pass Type ID certificate and its private key. Default: none.</summary>
    [NotSecret]
    public string? Certificate { get; set; }

    /// <summary>The password of Wallet:Certificate. Default: none.</summary>
    public string? Password { get; set; }

    /// <summary>
    /// A PEM or DER file with the Apple WWDR certificate that issued Wallet:Certificate. Required if Wallet:Certificate
    /// is set. Default: none.
    /// </summary>
    [NotSecret]
    public string? Intermediate { get; set; }

    public IEnumerable<string> Validate()
    {
        if ((Certificate is null) != (Intermediate is null))
        {
            var missing = Certificate is null ? "Certificate" : "Intermediate";
            return [$"Wallet:{missing} is missing: set both Wallet:Certificate and Wallet:Intermediate, or neither."];
        }

        try
        {
            WalletSigner.Load(this)?.Dispose();
            return [];
        }
        catch (InvalidDataException exception)
        {
            return [exception.Message];
        }
    }
}
