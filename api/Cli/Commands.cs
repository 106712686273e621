using System.CommandLine;
using Actors.Silo.Hosting;

namespace Actors.Api.Cli;

/// <summary>Defines the command line. Without a command, the program starts the API.</summary>
internal static class Commands
{
    public static readonly Option<string> NameOption = new("--name")
    {
        Description = "The display name of the token.",
        Required = true,
    };
    public static readonly Option<string[]> ScopeOption = new("--scope")
    {
        Description =
            $"The scopes to grant (admin includes all others): {string.Join(", ", ApiModules.Access.AllScopes)}",
        Required = true,
        AllowMultipleArgumentsPerToken = true,
    };

    public static readonly Option<string[]> CampaignOption = new("--campaign")
    {
        Description = "The slugs of the campaigns to which the tally.* scopes are limited. Default: all campaigns.",
        AllowMultipleArgumentsPerToken = true,
    };

    public static readonly Option<string> ExpiresOption = new("--expires")
    {
        Description = "The expiry, such as 2027-07-01 or 2027-07-01T18:00. Default: never.",
    };

    public static readonly Option<string> OrigOption = new("--orig")
    {
        Description = "The host name of the Publik site that signs URLs with the token. Default: none.",
    };

    public static readonly Argument<string> TokenIdArgument = new("id")
    {
        Description = "The token id, as shown by 'token list'.",
    };

    public static readonly Option<bool> HttpsOption = new("--https")
    {
        Description = $"Also serve HTTPS on port {HttpsOptions.DefaultPort}, using a local CA that phones can trust.",
        Recursive = true,
    };

    public static readonly Option<string> FailedOption = new("--failed")
    {
        Description = "Why the backup failed. The status page reports it until a backup is recorded.",
    };

    public static readonly Option<DateTimeOffset?> MadeAtOption = new("--made-at")
    {
        Description = "When the backup was made, such as 2027-07-01T03:00Z. Default: now.",
    };

    public static readonly Command TokenCreate = new("create", "Create and print a token.")
    {
        NameOption,
        ScopeOption,
        CampaignOption,
        ExpiresOption,
        OrigOption,
    };
    public static readonly Command TokenList = new("list", "List the active tokens, without their secrets.");
    public static readonly Command TokenRevoke = new("revoke", "Revoke a token.") { TokenIdArgument };
    public static readonly Command RecordBackup = new(
        "record-backup",
        "Record a backup made with another tool, such as pg_dump, for the status page."
    )
    {
        MadeAtOption,
        FailedOption,
    };

    public static RootCommand Root { get; } = Create();

    public static bool StartsServer(this ParsedCommandLine arguments) => arguments.Command == Root;

    private static RootCommand Create()
    {
        var root = new RootCommand(
            $"""
            The back end of a public counter. Without a command, the server starts.

            Use --urls http://0.0.0.0:5080 to set the listen address.
            The default is http://localhost:{Hosting.KestrelSetup.DefaultPort}.

            Any setting can be given as an argument (--Data:Path x), as an environment variable (Data__Path=x)
            or in appsettings.json:
            {string.Join("\n", KnownSettings.Create(ApiModules.All).Names.Order(StringComparer.Ordinal))}
            """
        )
        {
            new Command("token", "Manage the tokens of API clients and staff: token create, token list, token revoke.")
            {
                TokenCreate,
                TokenList,
                TokenRevoke,
            },
            BackupCommands.Backup,
            BackupCommands.Restore,
            ErasureCommands.Erasures,
            RecordBackup,
            HttpsOption,
        };
        foreach (var command in ApiModules.All.SelectMany(module => module.Commands))
        {
            root.Add(command);
        }

        root.SetAction(static _ => Exit.Success);
        return root;
    }
}
