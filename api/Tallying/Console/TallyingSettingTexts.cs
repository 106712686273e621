using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.StaffConsole.Tallying;

/// <summary>The labels and explanations of the settings for events and check-in.</summary>
internal static class TallyingSettingTexts
{
    public static IReadOnlyList<SettingTopic> Topics { get; } =
    [
        new(
            Translatable("Events and check-in"),
            Translatable("Scanners, tickets and badges."),
            [
                new("Tally:LogRetention", Translatable("Keep scans for"), SettingExplanations.Retention),
                new(
                    "Tally:MaxWalkInsPerReader",
                    Translatable("Walk-ins per scanner"),
                    Translatable("The most attendees that one scanner can register at the door.")
                ),
                new(
                    "Tally:MaxWalkInMailsPerReader",
                    Translatable("Walk-in emails per scanner"),
                    Translatable("Further walk-ins get no ticket by email.")
                ),
                new(
                    "Tally:MaxPassagesPerMinute",
                    Translatable("Scans per minute before a warning"),
                    Translatable("A faster scanner may have a leaked link.")
                ),
                new(
                    "Tally:MetadataReadsPerMinute",
                    Translatable("Attendee details a scanner may open per minute"),
                    Translatable("Slows down copying the details with a leaked link.")
                ),
                new(
                    "Tally:PassLifetime",
                    Translatable("Linked phones work offline for"),
                    Translatable("Counted from the phone’s last contact with the server.")
                ),
                new(
                    "Wallet:Certificate",
                    Translatable("Wallet certificate file"),
                    Translatable("Without it, tickets offer no Wallet pass.")
                ),
                new(
                    "Wallet:Password",
                    Translatable("Wallet certificate password"),
                    Translatable("Unlocks the Wallet certificate file.")
                ),
                new(
                    "Wallet:Intermediate",
                    Translatable("Apple’s intermediate certificate file"),
                    Translatable("Lets phones check that a Wallet pass is genuine.")
                ),
                new(
                    "Fonts:Folder",
                    Translatable("Folder of extra fonts"),
                    Translatable("For names in scripts that the built-in fonts lack.")
                ),
                new(
                    "Fonts:UseSystemFonts",
                    Translatable("Use the server’s fonts"),
                    Translatable("Needed for Chinese, Japanese and Korean names.")
                ),
                new("Tally:CallTimeout", Translatable("Time allowed to decide a scan"), SettingExplanations.Tuning),
            ]
        ),
    ];
}
