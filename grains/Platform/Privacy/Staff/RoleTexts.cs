namespace Actors.Privacy;

/// <summary>The descriptions of staff roles, for the console and for exports.</summary>
public static class RoleTexts
{
    public static LocalizableText Describe(string role) =>
        role switch
        {
            "tallying" => Translatable("Organises events"),
            "desk" => Translatable("Finds and checks in attendees"),
            "printing" => Translatable("Looks after printing"),
            "meetings" => Translatable("Arranges meetings"),
            "notifications" => Translatable("Sends notifications"),
            "permits" => Translatable("Handles permits"),
            "privacy" => Translatable("Answers requests about personal data"),
            "auditor" => Translatable("Reads the audit log"),
            "admin" => Translatable("Administers everything"),
            _ => Verbatim(role),
        };
}
