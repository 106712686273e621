namespace Actors.Settings;

/// <summary>The exit codes of the process.</summary>
public static class Exit
{
    public const int Done = 0;
    public const int Failed = 1;

    /// <summary>The command was rejected, for example because of invalid arguments or settings.</summary>
    public const int Refused = 2;

    /// <summary>Writes each message on its own line to standard error, and returns the exit code.</summary>
    public static int With(int code, params IEnumerable<string> messages)
    {
        foreach (var message in messages)
        {
            Console.Error.WriteLine(message);
        }

        return code;
    }
}
