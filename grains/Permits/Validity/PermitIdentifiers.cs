namespace Actors.Permits;

/// <summary>The rule by which a warden finds a permit.</summary>
/// <remarks>
/// Only a whole value counts. A part of a plate would show another car's permit as valid, and would allow browsing.
/// </remarks>
public static class PermitIdentifiers
{
    /// <param name="details">The details that the warden may see. The others must not be found by guessing.</param>
    public static bool IsIdentifiedBy(this Dossier permit, string text, IEnumerable<OfficeDetail> details)
    {
        var numbers = permit.Merged.Select(merged => $"{merged.Number}").Append($"{permit.Number}");
        var isNumber =
            PermitReferences.GetKey(text) is { } number
            && (
                numbers.Contains(number, StringComparer.Ordinal)
                || number == PermitReferences.GetKey(permit.Reference)
                || number == PermitReferences.GetKey(permit.Key)
            );

        // Before there were details, offices entered the plate as the purpose.
        var keys = details
            .Label(permit.Details)
            .SelectMany(field => OfficeDetails.GetKeys(field.Value))
            .Append(NameKey.From(ManualPermits.ToEntry(permit).Purpose ?? ""));
        return isNumber || (NameKey.From(text) is { Length: > 0 } key && keys.Contains(key, StringComparer.Ordinal));
    }
}
