namespace Actors.Api;

/// <summary>Checks the settings of the reminders for permits or passes.</summary>
public static class ExpiryReminderValidation
{
    /// <exception cref="ProblemException">The text is invalid, or the emails could not be sent.</exception>
    public static void Validate(ExpiryReminderSettings settings, MailServerProvider mailServer)
    {
        const int MaxLength = ExpiryReminderSettings.MaxInstructionsLength;
        if (settings.Instructions is [_, ..] text && (text.Length > MaxLength || !TextRules.IsMultilineText(text)))
        {
            throw ProblemException.ForField(
                "instructions",
                Translatable("Use plain text of at most {max} characters.", MaxLength)
            );
        }

        if (settings.IsEnabled && mailServer.Current.Host is null)
        {
            throw ProblemException.ForField(
                "isEnabled",
                Translatable("No mail server is set up. One can be added under Settings › Email.")
            );
        }
    }
}
