using System.CommandLine;
using Actors.Silo.Hosting;

namespace Actors.Api.Cli;

/// <summary>What the program can be asked to do; without a command it serves.</summary>
internal static class Commands
{
    public static readonly Option<string> Name = new("--name")
    {
        Description = "what the token is called",
        Required = true,
    };
    public static readonly Option<string[]> Scope = new("--scope")
    {
        Description = $"what it may do; admin is every scope: {string.Join(", ", Auth.Scopes.All)}",
        Required = true,
        AllowMultipleArgumentsPerToken = true,
    };

    public static readonly Option<string> Expires = new("--expires")
    {
        Description = "when it expires, such as 2027-07-01 or 2027-07-01T18:00 (default: never)",
    };

    public static readonly Argument<string> Id = new("id") { Description = "of the token, see token list" };

    public static readonly Option<bool> Https = new("--https")
    {
        Description = $"adds https on port {HttpsOptions.DefaultPort}, by a local authority that phones can trust",
        Recursive = true,
    };

    public static readonly Command Demo = new(
        "demo",
        "adds a demo campaign and prints its links (starts the server if none runs)"
    );
    public static readonly Command TokenCreate = new("create", "prints a new token") { Name, Scope, Expires };
    public static readonly Command TokenList = new("list", "the tokens, without their secrets");
    public static readonly Command TokenRevoke = new("revoke", "ends a token") { Id };
    public static readonly Command CheckStatus = new(
        "check-status",
        "tries the BigBlueButton servers of the settings: address, secret, clock"
    );
    public static readonly Command RecordBackup = new(
        "record-backup",
        "tells the status page of a backup that was made by other means, such as pg_dump"
    );
    public static readonly Command Vapid = new("vapid", "prints a new key pair for web push, as settings");

    public static RootCommand Root { get; } = Create();

    public static bool Serves(this Arguments arguments) => arguments.Command == Root || arguments.Command == Demo;

    private static RootCommand Create()
    {
        var root = new RootCommand(
            $"""
            The back end of a public counter. Without a command the server starts.

            --urls http://0.0.0.0:5080 says where it listens (default http://localhost:{Hosting.Addresses.DefaultPort}).

            Any setting may come as an argument (--Data:Path x), from the environment (Data__Path=x) or from appsettings.json:
            {string.Join("\n", KnownSettings.Catalog.Names.Order(StringComparer.Ordinal))}
            """
        )
        {
            Chaos.ChaosCommand.Command,
            Demo,
            new Command("token", "token create, token list, token revoke: what programs and staff sign in with")
            {
                TokenCreate,
                TokenList,
                TokenRevoke,
            },
            BackupCommands.Backup,
            BackupCommands.Restore,
            CheckStatus,
            RecordBackup,
            Vapid,
            Https,
        };
        root.SetAction(static _ => Exit.Done);
        return root;
    }
}
