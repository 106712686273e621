namespace Actors.Api.StaffConsole;

/// <summary>A section of the console's menu.</summary>
/// <param name="Area">
/// The language area of the section's pages, such as <see cref="ConsoleState.PrintArea"/>. It determines the language
/// in which the menu shows the section.
/// </param>
internal sealed record MenuGroup(LocalizableText Title, string Area, MenuEntry[] Entries)
{
    private static readonly MenuGroup[] s_all =
    [
        new(
            TranslatableIn("menu section", "Events"),
            ConsoleState.GeneralArea,
            [
                new(
                    "campaigns",
                    Scopes.TallyRead,
                    Translatable("Campaigns"),
                    Translatable("Import people, hand out codes, set up readers, see who comes.")
                ),
                new(
                    "desk",
                    Scopes.TallyDesk,
                    Translatable("Check-in desk"),
                    Translatable("Find an attendee by name and check them in.")
                ),
            ]
        ),
        new(
            TranslatableIn("menu section", "Printing"),
            ConsoleState.PrintArea,
            [
                new(
                    "print/files",
                    Scopes.PrintFileService,
                    Translatable("Files"),
                    Translatable("Help somebody at a terminal: lost PIN, cancel, refund.")
                ),
                new(
                    "print/members",
                    Scopes.PrintUserUpdate,
                    Translatable("Members"),
                    Translatable("Who may print, and how much.")
                ),
                new(
                    "print/terminals",
                    Scopes.PrintTerminalService,
                    Translatable("Terminals"),
                    Translatable("Add, update and reboot them; see which have no paper.")
                ),
            ]
        ),
        new(
            TranslatableIn("menu section", "Counter"),
            ConsoleState.GeneralArea,
            [
                new(
                    "meetings",
                    Scopes.MeetingsManage,
                    Translatable("Meetings"),
                    Translatable("Invite people to a video meeting and see who is in.")
                ),
                new(
                    "notifications",
                    Scopes.PushManage,
                    Translatable("Notifications"),
                    Translatable("Write to a person or a group; find out why a message did not arrive.")
                ),
                new(
                    "permits",
                    Scopes.PermitsRead,
                    Translatable("Work permits"),
                    Translatable("Alerts, monthly reports, schedules and import problems.")
                ),
            ]
        ),
        new(
            TranslatableIn("menu section", "Administration"),
            ConsoleState.GeneralArea,
            [
                new(
                    "status",
                    Scopes.ConsoleRead,
                    Translatable("Status"),
                    Translatable("Whether all is well, and what to do if not.")
                ),
                new(
                    "settings",
                    Scopes.Admin,
                    Translatable("Settings"),
                    Translatable("What is in force; test mail, push and BigBlueButton.")
                ),
                new(
                    "team",
                    Scopes.Admin,
                    Translatable("Team"),
                    Translatable("Invite colleagues, and choose what they can do.")
                ),
                new(
                    "tokens",
                    Scopes.Admin,
                    Translatable("Tokens"),
                    Translatable("Give colleagues and programs access, or take it back.")
                ),
                new("webhooks", Scopes.Admin, Translatable("Webhooks"), Translatable("Post events to other systems.")),
                new(
                    "personal-data",
                    Scopes.PrivacyManage,
                    Translatable("Personal data"),
                    Translatable("Find, export and erase what is stored about a person.")
                ),
                new(
                    "retention",
                    Scopes.Admin,
                    Translatable("Retention"),
                    Translatable("How long personal data is kept.")
                ),
                new("audit", Scopes.AuditRead, Translatable("Security log"), Translatable("Who did what, and when.")),
            ]
        ),
    ];

    public static IEnumerable<MenuGroup> GetVisibleGroups(Caller caller) =>
        s_all
            .Select(group =>
                group with
                {
                    Entries = Array.FindAll(group.Entries, entry => caller.HasScopeForAnyCampaign(entry.Scope)),
                }
            )
            .Where(group => group.Entries.Length > 0);
}

/// <summary>An entry in the menu and on the start page. It is shown only to users who have its scope.</summary>
/// <param name="Scope">The required scope. It may be limited to campaigns, so the page must filter its lists.</param>
/// <param name="Path">The page's path, relative to /console/.</param>
internal sealed record MenuEntry(string Path, string Scope, LocalizableText Title, LocalizableText Hint);
