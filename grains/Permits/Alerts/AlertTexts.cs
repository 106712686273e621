namespace Actors.Permits;

/// <summary>The French descriptions of the alert codes.</summary>
public static class AlertTexts
{
    public static string GetFrenchDescription(AlertCode code) =>
        code switch
        {
            AlertCode.StartMissing => "dossier accepté, date de début APT manquante",
            AlertCode.EndMissing => "dossier accepté, date de fin APT manquante",
            AlertCode.EndBeforeStart => "dossier accepté, date de fin APT antérieure à Date de début APT",
            AlertCode.TooLong => "dossier accepté, durée APT supérieure à 12 mois",
            AlertCode.MessageAfterAcceptance => "dossier accepté, message envoyé après acceptation",
            AlertCode.MessageAfterRefusal => "dossier refusé, message envoyé après refus",
            AlertCode.MessageAfterFiling => "dossier classé sans suite, message après classement sans suite",
            AlertCode.ReceivedTooLong => "durée d'instruction de dossier dépassée",
            AlertCode.InitiatedTooLong => "durée de construction de dossier dépassée",
            _ => throw new ArgumentOutOfRangeException(nameof(code), code, "There is no such alert."),
        };
}
