namespace Actors.Permits;

/// <summary>The part of a dossier that holds a field.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum FieldSection
{
    /// <summary>The form that the applicant fills in (<c>champs</c>).</summary>
    Form = 0,

    /// <summary>The private annotations, which only instructors can change (<c>champs_private</c>).</summary>
    Annotations = 1,

    /// <summary>The identity that an individual applicant gives before the form (<c>individual</c>).</summary>
    Applicant = 2,
}
