namespace Actors.Api.Auth;

/// <summary>Settings for staff accounts.</summary>
public sealed class AccountOptions : ISettings
{
    public static string Section => "Accounts";

    /// <summary>Whether staff can be invited, and can sign in with a password or a passkey. Default: true.</summary>
    public bool Enabled { get; set; } = true;
}
