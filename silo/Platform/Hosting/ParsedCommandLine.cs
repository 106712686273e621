using System.CommandLine;
using System.CommandLine.Help;
using Actors.Silo.Telemetry;

namespace Actors.Silo.Hosting;

/// <summary>A command line, split into the parsed command and configuration overrides.</summary>
/// <param name="Settings">The configuration overrides, each normalized to <c>--Section:Name=value</c>.</param>
public sealed record ParsedCommandLine(ParseResult Parsed, string[] Settings)
{
    public Command Command => Parsed.CommandResult.Command;

    /// <summary>
    /// Parses the command line. Returns null after printing help, the version or an error, in which case the program
    /// should exit with <paramref name="exitCode"/>.
    /// </summary>
    public static ParsedCommandLine? Parse(RootCommand root, string[] args, out int exitCode)
    {
        var commandArgs = new List<string>();
        var settings = new List<string>();
        for (var i = 0; i < args.Length; i++)
        {
            if (!args[i].StartsWith("--", StringComparison.Ordinal) || args[i].Length == 2 || IsOption(root, args[i]))
            {
                commandArgs.Add(args[i]);
            }
            else if (args[i].Contains('=', StringComparison.Ordinal))
            {
                settings.Add(args[i]);
            }
            else if (i + 1 < args.Length && !args[i + 1].StartsWith("--", StringComparison.Ordinal))
            {
                settings.Add($"{args[i]}={args[i + 1]}");
                i++;
            }
            else
            {
                exitCode = Exit.WithMessage(Exit.InvalidUsage, $"The argument {args[i]} has no value.", "See --help.");
                return null;
            }
        }

        var parsed = root.Parse(commandArgs is ["help"] ? ["--help"] : commandArgs);
        if (parsed.Action is HelpAction help)
        {
            exitCode = help.Invoke(parsed);
            return null;
        }

        if (parsed.GetResult("--version") is not null)
        {
            Console.WriteLine(ProgramVersion.Text);
            exitCode = Exit.Success;
            return null;
        }

        if (parsed.Errors.Count > 0)
        {
            exitCode = Exit.WithMessage(Exit.InvalidUsage, DescribeError(parsed), "See --help.");
            return null;
        }

        exitCode = Exit.Success;
        return new ParsedCommandLine(parsed, [.. settings]);
    }

    private static bool IsOption(Command command, string argument) =>
        command.Options.Any(option => option.Name == argument.Split('=')[0])
        || command.Subcommands.Any(subcommand => IsOption(subcommand, argument));

    private static string DescribeError(ParseResult parsed)
    {
        var commands = parsed.CommandResult.Command.Subcommands.Select(command => command.Name).ToList();
        if (commands.Count > 0 && parsed.UnmatchedTokens is [var word, ..] && !word.StartsWith('-'))
        {
            var suggestion = SettingNames.FormatSuggestion(word, commands);
            return $"There is no command '{word}'.{suggestion} The commands are: {string.Join(", ", commands)}.";
        }

        return parsed.Errors[0].Message;
    }
}
