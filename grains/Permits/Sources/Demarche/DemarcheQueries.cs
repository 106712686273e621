namespace Actors.Permits;

/// <summary>
/// The queries to the GraphQL API v2 of démarche numérique. Its schema is <c>app/graphql/schema.graphql</c> in the
/// repository demarche-numerique/demarche.numerique.gouv.fr. Texts of messages and files are never requested.
/// </summary>
internal static class DemarcheQueries
{
    /// <summary>Without <c>updatedSince</c>, the API would order the dossiers by their date of submission.</summary>
    public const string Dossiers =
        """
            query Dossiers($demarcheNumber: Int!, $first: Int!, $after: String, $updatedSince: ISO8601DateTime!) {
              demarche(number: $demarcheNumber) {
                state
                datePublication
                draftRevision { id }
                revisions { datePublication }
                dossiers(first: $first, after: $after, updatedSince: $updatedSince) {
                  pageInfo { hasNextPage endCursor }
                  nodes { ...DossierFields }
                }
              }
            }
            """ + DossierFragments;

    /// <summary>The same page as <see cref="Dossiers"/>, without the fields that can make an item fail.</summary>
    public const string DossierNumbers = """
        query DossierNumbers($demarcheNumber: Int!, $first: Int!, $after: String, $updatedSince: ISO8601DateTime!) {
          demarche(number: $demarcheNumber) {
            dossiers(first: $first, after: $after, updatedSince: $updatedSince) {
              pageInfo { hasNextPage endCursor }
              nodes { number }
            }
          }
        }
        """;

    /// <summary>The dossiers in the bin. They are no longer in <see cref="Dossiers"/>, but can be restored.</summary>
    public const string PendingDeletedDossiers = """
        query PendingDeleted($demarcheNumber: Int!, $first: Int!, $after: String, $deletedSince: ISO8601DateTime!) {
          demarche(number: $demarcheNumber) {
            pendingDeletedDossiers(first: $first, after: $after, deletedSince: $deletedSince) {
              pageInfo { hasNextPage endCursor }
              nodes { number state reason dateSupression }
            }
          }
        }
        """;

    public const string DeletedDossiers = """
        query Deleted($demarcheNumber: Int!, $first: Int!, $after: String, $deletedSince: ISO8601DateTime!) {
          demarche(number: $demarcheNumber) {
            deletedDossiers(first: $first, after: $after, deletedSince: $deletedSince) {
              pageInfo { hasNextPage endCursor }
              nodes { number state reason dateSupression }
            }
          }
        }
        """;

    public const string Sample =
        """
            query Sample($demarcheNumber: Int!, $last: Int!) {
              demarche(number: $demarcheNumber) {
                title
                activeRevision {
                  champDescriptors { __typename id label }
                  annotationDescriptors { __typename id label }
                }
                dossiers(last: $last, state: accepte) {
                  pageInfo { hasNextPage endCursor }
                  nodes { ...DossierFields }
                }
              }
            }
            """ + DossierFragments;

    /// <summary>The <c>stringValue</c> of a date is French text, so dates are requested in their own fields.</summary>
    private const string DossierFragments = """

        fragment DossierFields on Dossier {
          number
          state
          demarche { revision { id } }
          dateDepot
          datePassageEnConstruction
          datePassageEnInstruction
          dateTraitement
          dateDerniereModification
          usager { email }
          demandeur {
            ... on PersonnePhysique { prenom nom dateDeNaissance }
            ... on PersonneMorale { siret }
            ... on PersonneMoraleIncomplete { siret }
          }
          groupeInstructeur { number label instructeurs { email } }
          instructeurs { email }
          traitements { event dateTraitement emailAgentTraitant }
          messages { email createdAt discardedAt }
          champs { ...ChampFields }
          annotations { ...ChampFields }
        }
        fragment ChampFields on Champ {
          champDescriptorId
          label
          stringValue
          ... on DateChamp { date }
          ... on DatetimeChamp { datetime }
        }
        """;
}
