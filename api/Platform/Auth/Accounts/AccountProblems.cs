namespace Actors.Api.Auth;

/// <summary>The errors of staff accounts.</summary>
internal static class AccountProblems
{
    /// <summary>The same for an unknown address, a wrong password and a locked or deactivated account.</summary>
    public static readonly Problem SignInFailed = new(
        "sign_in_failed",
        400,
        Translatable(
            "The email address or password is wrong. After {attempts} wrong passwords, you must wait {minutes} minutes.",
            StaffPasswordStore.MaxFailures,
            StaffPasswordStore.LockoutMinutes
        )
    );
    public static readonly Problem WrongPassword = new(
        "wrong_password",
        400,
        Translatable(
            "The current password is wrong. After {attempts} wrong passwords, you must wait {minutes} minutes.",
            StaffPasswordStore.MaxFailures,
            StaffPasswordStore.LockoutMinutes
        )
    );
    public static readonly Problem WeakPassword = new(
        "weak_password",
        400,
        Translatable("This password is too easy to guess. Try several unrelated words.")
    );
    public static readonly Problem InvalidLink = new(
        "invalid_link",
        400,
        Translatable("This link is incomplete, has expired or was already used. Ask for a new one.")
    );
    public static readonly Problem PasskeyRejected = new(
        "passkey_rejected",
        400,
        Translatable("The passkey was not accepted. Try again, or use your password.")
    );
    public static readonly Problem Disabled = new(
        "accounts_disabled",
        409,
        Translatable("Staff accounts are switched off by the setting Accounts:Enabled.")
    );
    public static readonly Problem EmailInUse = new(
        "email_in_use",
        409,
        Translatable("An account already has this email address. Give it a new link, or reactivate it.")
    );
    public static readonly Problem LastAdministrator = new(
        "last_administrator",
        409,
        Translatable(
            "This is the last administrator. First give another active account the administrator role, without an expiry."
        )
    );
}
