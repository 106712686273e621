namespace Actors.Api.StaffConsole.Administration;

/// <summary>Explanations that settings of several modules share.</summary>
public static class SettingExplanations
{
    public static readonly LocalizableText Tuning = Translatable(
        "Affects only speed and load. The default suits most installations."
    );

    public static readonly LocalizableText Blocking = Translatable(
        "Beyond this number in ten minutes, further attempts are blocked for a while."
    );

    public static readonly LocalizableText Retention = Translatable("Overrides the period on the Retention page.");

    public static readonly LocalizableText MailPort = Translatable("Your email provider gives you this number.");

    public static readonly LocalizableText MailAccount = Translatable("Used to sign in to the email account.");

    public static readonly LocalizableText MailOAuth = Translatable(
        "Used to sign in without a password, as Microsoft 365 requires."
    );

    public static readonly LocalizableText ApiPath = Translatable("Part of the web address that other software calls.");
}
