namespace Actors.Tallying;

/// <summary>Indicates whether a walk-in's certificate was issued, or why not.</summary>
[GenerateSerializer, Alias("actors.tallying.issue-walk-in-status")]
public enum IssueWalkInStatus
{
    /// <summary>The certificate was issued, now or by an earlier attempt.</summary>
    Issued = 0,

    /// <summary>The certificate was issued, but is not emailed because the reader has reached its mail limit.</summary>
    IssuedWithoutMail = 1,

    /// <summary>The reader is outside its validity period. It can try again once it has been reopened.</summary>
    ReaderNotValid = 2,

    /// <summary>The reader does not have the right to add walk-ins.</summary>
    NotAllowed = 3,

    /// <summary>The UUID belongs to a certificate that this reader did not add.</summary>
    UuidInUse = 4,

    /// <summary>The reader has reached its limit of walk-ins.</summary>
    TooMany = 5,

    /// <summary>Staff voided the reader after an interrupted attempt, before the certificate existed.</summary>
    Voided = 6,
}
