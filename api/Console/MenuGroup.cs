namespace Actors.Api.StaffConsole;

/// <summary>A section of the console's menu.</summary>
internal sealed record MenuGroup(string English, string French, MenuEntry[] Entries, string? Russian = null)
{
    private static readonly MenuGroup[] s_all =
    [
        new(
            "Events",
            "Événements",
            [
                new(
                    "campaigns",
                    Scopes.TallyRead,
                    "Campaigns",
                    "Campagnes",
                    "Import people, hand out codes, set up readers, see who comes.",
                    "Importer des personnes, remettre les codes, préparer les lecteurs, voir qui vient."
                ),
            ]
        ),
        new(
            "Printing",
            "Impression",
            [
                new(
                    "print/files",
                    Scopes.PrintFileService,
                    "Files",
                    "Fichiers",
                    "Help somebody at a terminal: lost PIN, cancel, refund.",
                    "Aider quelqu’un à une borne : code perdu, annulation, remboursement.",
                    "Файлы",
                    "Помочь у терминала: забытый код, отмена печати, возврат листов."
                ),
                new(
                    "print/members",
                    Scopes.PrintUserUpdate,
                    "Members",
                    "Membres",
                    "Who may print, and how much.",
                    "Qui peut imprimer, et combien.",
                    "Пользователи",
                    "Кто может печатать и сколько."
                ),
                new(
                    "print/terminals",
                    Scopes.PrintTerminalService,
                    "Terminals",
                    "Bornes",
                    "Add, update and reboot them; see which have no paper.",
                    "Les ajouter, les mettre à jour, les redémarrer ; voir où le papier manque.",
                    "Терминалы",
                    "Добавить, обновить, перезагрузить; узнать, где нет бумаги."
                ),
            ],
            "Печать"
        ),
        new(
            "Counter",
            "Guichet",
            [
                new(
                    "meetings",
                    Scopes.MeetingsManage,
                    "Meetings",
                    "Réunions",
                    "Invite people to a video meeting and see who is in.",
                    "Inviter à une visioconférence et voir qui est présent."
                ),
                new(
                    "notifications",
                    Scopes.PushManage,
                    "Notifications",
                    "Notifications",
                    "Write to a person or a group; find out why a message did not arrive.",
                    "Écrire à une personne ou un groupe ; savoir pourquoi un message n’est pas arrivé."
                ),
                new(
                    "permits",
                    Scopes.PermitsRead,
                    "Work permits",
                    "Permis de travail",
                    "Alerts, monthly reports, schedules and import problems.",
                    "Alertes, rapports mensuels, tâches planifiées et problèmes d’import."
                ),
            ]
        ),
        new(
            "Administration",
            "Administration",
            [
                new(
                    "status",
                    Scopes.ConsoleRead,
                    "Status",
                    "État",
                    "Whether all is well, and what to do if not.",
                    "Si tout va bien, et sinon que faire."
                ),
                new(
                    "settings",
                    Scopes.Admin,
                    "Settings",
                    "Réglages",
                    "What is in force; test mail, push and BigBlueButton.",
                    "Ce qui est en vigueur ; tester les courriels, le push et BigBlueButton."
                ),
                new(
                    "tokens",
                    Scopes.Admin,
                    "Tokens",
                    "Jetons",
                    "Give colleagues and programs access, or take it back.",
                    "Donner un accès à des collègues et des programmes, ou le retirer."
                ),
                new(
                    "webhooks",
                    Scopes.Admin,
                    "Webhooks",
                    "Webhooks",
                    "Post events to other systems.",
                    "Transmettre des événements à d’autres systèmes."
                ),
                new(
                    "audit",
                    Scopes.AuditRead,
                    "Security log",
                    "Journal de sécurité",
                    "Who did what, and when.",
                    "Qui a fait quoi, et quand."
                ),
            ]
        ),
    ];

    public static IEnumerable<MenuGroup> GetVisibleGroups(Caller caller) =>
        s_all
            .Select(group =>
                group with
                {
                    Entries = Array.FindAll(group.Entries, entry => caller.HasScope(entry.Scope)),
                }
            )
            .Where(group => group.Entries.Length > 0);
}

/// <summary>An entry in the menu and on the start page. It is shown only to users who have its scope.</summary>
/// <param name="Path">The page's path, relative to /console/.</param>
internal sealed record MenuEntry(
    string Path,
    string Scope,
    string English,
    string French,
    string EnglishHint,
    string FrenchHint,
    string? Russian = null,
    string? RussianHint = null
);
