using Actors.Http;

namespace Actors.Permits;

/// <summary>Converts the stored error of a job run to a message for staff.</summary>
public static class RunErrorTexts
{
    /// <summary>
    /// Returns the message for a <see cref="ScheduleRun.Error"/>. A plain exception message is returned unchanged.
    /// </summary>
    public static LocalizableText Describe(string stored) =>
        CodedText.Decode<RunError>(stored) switch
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
            (RunError.KintoUnreachable or RunError.DemarcheUnreachable, [var cause])
                when OutboundFailures.Describe(cause) is { } description => description,
            (RunError.KintoUnreachable, [var cause]) => Translatable(
                "Kinto cannot be reached ({cause}). The job will be retried.",
                cause
            ),
            (RunError.DemarcheInvalidResponse, _) => Translatable(
                "Démarche numérique sent an incomplete or invalid response. If this continues, check the address."
            ),
            (RunError.DemarcheCredentials, _) => Translatable(
                "Démarche numérique rejected the API token. Check its expiry date, procedures and allowed networks."
            ),
            (RunError.DemarcheNotFound, [var url]) => Translatable("There is no API at {url}. Check the address.", url),
            (RunError.DemarcheRejected, [var status]) => Translatable(
                "Démarche numérique rejected the request ({status}). Check the address.",
                status
            ),
            (RunError.DemarcheTimeout, _) => Translatable("Démarche numérique is not responding. Try again later."),
            (RunError.DemarcheUnavailable, [var status]) => Translatable(
                "Démarche numérique is busy or unavailable (status {status}). Try again later.",
                status
            ),
            (RunError.DemarcheUnreachable, [var cause]) => Translatable(
                "Démarche numérique cannot be reached ({cause}). Check the address and the network.",
                cause
            ),
            (RunError.DemarcheProcedureUnknown, _) => Translatable(
                "Démarche numérique has no procedure with this number. Check the procedure number."
            ),
            (RunError.DemarcheTooLarge, _) => Translatable(
                "The response of démarche numérique is too slow or too large. Try again later."
            ),
            (RunError.DemarcheQueryFailed, [var message]) => Translatable(
                "Démarche numérique reported an error: {message}",
                message
            ),
            (RunError.DossiersUnreadable, [var number]) => Translatable(
                "The source failed to return some dossiers ({number}). The others were imported.",
                number
            ),
            _ => Verbatim(stored),
        };
}
