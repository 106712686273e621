namespace Actors.Settings;

/// <summary>The exit codes of the process.</summary>
public static class Exit
{
    public const int Success = 0;
    public const int Failure = 1;

    /// <summary>The command was rejected, for example because of invalid arguments or settings.</summary>
    public const int InvalidUsage = 2;

    /// <summary>Writes each message on its own line to standard error, and returns the exit code.</summary>
    public static int WithMessage(int code, params IEnumerable<string> messages)
    {
        foreach (var message in messages)
        {
            Console.Error.WriteLine(message);
        }

        return code;
    }
}
