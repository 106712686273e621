namespace Actors.Permits;

/// <summary>Thrown when a synchronization with Kinto fails. The message is in English, for the log.</summary>
/// <param name="error">A <see cref="RunError"/> and its arguments, encoded with <see cref="CodedText"/>.</param>
internal sealed class KintoException(string error, Exception? cause = null)
    : IOException(RunErrorTexts.Describe(error).ToString(), cause)
{
    /// <summary>The value to store in <see cref="ScheduleRun.Error"/>.</summary>
    public string EncodedError { get; } = error;
}
