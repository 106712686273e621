namespace Actors.Api.Tallying;

/// <summary>Localised labels shared by the console and the attendance export.</summary>
internal static class AttendanceLabels
{
    public static string GetFieldLabel(string key, bool isFrench) =>
        key switch
        {
            Attendee.NameField => isFrench ? "Nom" : "Name",
            Attendee.EmailField => isFrench ? "Courriel" : "Email",
            Attendee.ReferenceField => isFrench ? "Numéro de billet" : "Ticket number",
            _ => key,
        };

    public static string GetStatusLabel(string status, bool isFrench) =>
        status switch
        {
            "expected" => isFrench ? "Attendu(e)" : "Expected",
            AttendanceStore.CameFilter => isFrench ? "Venu(e)" : "Came",
            "inside" => isFrench ? "À l’intérieur" : "Inside",
            "left" => isFrench ? "Sorti(e)" : "Left",
            _ => isFrench ? "Code révoqué" : "Code revoked",
        };
}
