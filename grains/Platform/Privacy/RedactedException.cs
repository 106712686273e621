namespace Actors.Privacy;

/// <summary>
/// Stands in for an exception in the log. It keeps the type and stack trace, but not the message, which can contain a
/// search term or a personal ID, for example as a grain key.
/// </summary>
public sealed class RedactedException(Exception original) : Exception(Describe(original))
{
    private static string Describe(Exception exception)
    {
        var description = $"{exception.GetType().FullName}{Environment.NewLine}{exception.StackTrace}";
        return exception.InnerException is { } cause
            ? $"{description}{Environment.NewLine}Caused by {Describe(cause)}"
            : description;
    }
}
