namespace Actors.Api.Auth;

/// <summary>Validates the email addresses and names of staff accounts and their passkeys.</summary>
internal static class AccountRules
{
    public const int MaxEmailLength = 254;
    public const int MaxNameLength = TokenService.MaxNameLength;

    /// <summary>Returns an email address in the form in which it is stored, or null if it is invalid.</summary>
    public static string? NormalizeEmail(string text) =>
        text.Length <= MaxEmailLength && MailAddresses.IsValid(text.Trim())
            ? MailAddresses.Parse(text.Trim()).Address
            : null;

    /// <summary>Returns a new account without a password. It is not stored yet.</summary>
    /// <exception cref="ProblemException">The email address or the name is invalid.</exception>
    public static StaffAccount CreateAccount(string email, string name, IReadOnlyList<RoleAssignment> roles)
    {
        if (NormalizeEmail(email) is not { } address)
        {
            throw ProblemException.ForField("email", Translatable("Enter one email address, such as ada@example.org."));
        }

        return new StaffAccount(StaffAccount.CreateId(), address, ParseName(name), roles, StaffAccount.CreateStamp());
    }

    /// <summary>Returns the trimmed name.</summary>
    /// <exception cref="ProblemException">The name is invalid.</exception>
    public static string ParseName(string name)
    {
        var trimmed = name.Trim();
        if (!TokenService.IsValidName(trimmed))
        {
            throw ProblemException.ForField(
                "name",
                Translatable("The name must be 1 to {max} characters on one line.", MaxNameLength)
            );
        }

        return trimmed;
    }
}
