namespace Actors.Permits;

/// <summary>Converts the stored error of a job run to a message for staff.</summary>
public static class RunErrorTexts
{
    /// <summary>
    /// Returns the message for a <see cref="ScheduleRun.Error"/>. A plain exception message is returned unchanged.
    /// </summary>
    public static LocalizableText Describe(string stored) =>
        CodedText.Decode<RunError>(LegacyTexts.UpgradeRunError(stored)) switch
        {
            (RunError.Interrupted, _) => Translatable("The process stopped. The job was restarted."),
            (RunError.Unexpected, [var type]) => Translatable("Unexpected error ({type}). See the server log.", type),
            (RunError.KintoTruncated, _) => Translatable(
                "Kinto’s response is truncated or invalid. The job will be retried."
            ),
            (RunError.KintoCredentials, _) => Translatable(
                "Kinto rejected the user name or password (DS_API_LOGIN, DS_API_PASSWORD)."
            ),
            (RunError.KintoNotFound, [var url]) => Translatable("Kinto could not find {url} (DS_API).", url),
            (RunError.KintoNotJson, _) => Translatable("Kinto’s response is not JSON (DS_API)."),
            (RunError.KintoRejected, [var status]) => Translatable("Kinto rejected the request ({status}).", status),
            (RunError.KintoTimeout, _) => Translatable("Kinto is not responding. The job will be retried."),
            (RunError.KintoUnavailable, [var status]) => Translatable(
                "Kinto responded with status {status}. The job will be retried.",
                status
            ),
            (RunError.KintoUnreachable, [var cause]) => Translatable(
                "Kinto cannot be reached ({cause}). The job will be retried.",
                cause
            ),
            _ => Verbatim(stored),
        };
}
