namespace Actors.Permits;

/// <summary>The names of the statuses in the console and in exports, which an import reads back.</summary>
public static class PermitStatusNames
{
    public static string GetStatusName(this Language language, PermitStatus status) =>
        status switch
        {
            PermitStatus.Valid => language.P("permit status", "Valid"),
            PermitStatus.Upcoming => language.P("permit status", "Not valid yet"),
            PermitStatus.Expired => language.P("permit status", "Expired"),
            _ => language.P("permit status", "Withdrawn"),
        };
}
