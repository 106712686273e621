using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Meetings;

/// <summary>The labels and explanations of the settings for meetings.</summary>
internal static class MeetingsSettingTexts
{
    private static readonly LocalizableText s_serverGroup = Translatable(
        "A new meeting opens on the least busy server of its group."
    );

    public static IReadOnlyList<SettingTopic> Topics { get; } =
    [
        new(
            Translatable("Video meetings"),
            Translatable("BigBlueButton servers and invitations."),
            [
                new(
                    "Bbb:Servers",
                    Translatable("BigBlueButton servers"),
                    Translatable("Servers that were added on the Meetings page are not listed here.")
                ),
                new("Bbb:Servers:*:Url", Translatable("Server address")),
                new(
                    "Bbb:Servers:*:Secret",
                    Translatable("Server secret"),
                    Translatable("The password that lets this installation create meetings there.")
                ),
                new(
                    "Bbb:Servers:*:PreviousSecret",
                    Translatable("Previous server secret"),
                    Translatable("Needed only while the secret is being changed.")
                ),
                new(
                    "Bbb:Servers:*:Algorithm",
                    Translatable("Signature method"),
                    Translatable("Must be one that the BigBlueButton server accepts.")
                ),
                new(
                    "Bbb:Servers:*:Weight",
                    Translatable("Share of new meetings"),
                    Translatable("Relative to the other servers. With 0, the server gets no new meetings.")
                ),
                new("Bbb:Pools", Translatable("Server groups"), s_serverGroup),
                new("Bbb:Pools:*", Translatable("Servers in the group"), s_serverGroup),
                new("Bbb:KeepFor", Translatable("Keep unused meetings for"), SettingExplanations.Retention),
                new(
                    "Bbb:MaxLinks",
                    Translatable("Personal links per meeting"),
                    Translatable("The most participants who can each have their own link.")
                ),
                new(
                    "Bbb:RemindBefore",
                    Translatable("Reminder before a meeting"),
                    Translatable("How early participants with a personal link are notified.")
                ),
                new("Bbb:Timeout", Translatable("Wait for a BigBlueButton server"), SettingExplanations.Tuning),
                new("Bbb:PollInterval", Translatable("Check a busy server every"), SettingExplanations.Tuning),
                new(
                    "Bbb:MoveAfter",
                    Translatable("Move meetings off a failed server after"),
                    SettingExplanations.Tuning
                ),
            ]
        ),
    ];
}
