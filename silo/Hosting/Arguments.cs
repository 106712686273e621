using System.CommandLine;
using System.CommandLine.Help;
using Actors.Silo.Telemetry;

namespace Actors.Silo.Hosting;

/// <summary>The arguments of a program: a command with its options, and settings, <c>--Section:Name value</c>.</summary>
/// <param name="Settings">For the configuration, each as <c>--Section:Name=value</c>.</param>
internal sealed record Arguments(ParseResult Parsed, string[] Settings)
{
    public Command Command => Parsed.CommandResult.Command;

    /// <summary>Reads them; null when all is done with that: help was asked for, or something is wrong and was said.</summary>
    public static Arguments? Read(RootCommand root, string[] args, out int code)
    {
        var (own, settings) = (new List<string>(), new List<string>());
        for (var i = 0; i < args.Length; i++)
        {
            if (!args[i].StartsWith("--", StringComparison.Ordinal) || args[i].Length == 2 || IsOption(root, args[i]))
            {
                own.Add(args[i]);
            }
            else if (args[i].Contains('=', StringComparison.Ordinal))
            {
                settings.Add(args[i]);
            }
            else if (i + 1 < args.Length && !args[i + 1].StartsWith("--", StringComparison.Ordinal))
            {
                settings.Add($"{args[i]}={args[++i]}");
            }
            else
            {
                code = Exit.With(Exit.Refused, $"The argument {args[i]} has no value.", "See --help.");
                return null;
            }
        }

        var parsed = root.Parse(own is ["help"] ? ["--help"] : own);
        if (parsed.Action is HelpAction help)
        {
            code = help.Invoke(parsed);
            return null;
        }

        if (parsed.GetResult("--version") is not null)
        {
            Console.WriteLine(ProgramVersion.Text);
            code = Exit.Done;
            return null;
        }

        code = parsed.Errors.Count == 0 ? Exit.Done : Exit.With(Exit.Refused, Problem(parsed), "See --help.");
        return parsed.Errors.Count == 0 ? new Arguments(parsed, [.. settings]) : null;
    }

    private static bool IsOption(Command command, string argument) =>
        command.Options.Any(option => option.Name == argument.Split('=')[0])
        || command.Subcommands.Any(below => IsOption(below, argument));

    private static string Problem(ParseResult parsed)
    {
        var commands = parsed.CommandResult.Command.Subcommands.Select(command => command.Name).ToList();
        return commands.Count > 0 && parsed.UnmatchedTokens is [var word, ..] && !word.StartsWith('-')
            ? $"There is no command '{word}'.{SettingNames.Suggest(word, commands)} The commands are: {string.Join(", ", commands)}."
            : parsed.Errors[0].Message;
    }
}
