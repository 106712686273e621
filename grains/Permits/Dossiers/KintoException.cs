namespace Actors.Permits;

/// <summary>A synchronization with Kinto failed. The message is in English, for the log.</summary>
/// <param name="error">A <see cref="RunError"/> and its values, as a <see cref="CodedText"/>.</param>
internal sealed class KintoException(string error, Exception? cause = null)
    : IOException(RunErrorTexts.Describe(error).ToString(), cause)
{
    /// <summary>The value to store in <see cref="ScheduleRun.Error"/>.</summary>
    public string Error { get; } = error;
}
