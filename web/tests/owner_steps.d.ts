// The types of the steps that manage.test.ts shares with the platforms journey.

declare module "*/journeys/owner_steps.mjs" {
  export function addFolder(page: unknown, ...names: string[]): Promise<string>;
  export function addPerson(page: unknown, name: string): Promise<string>;
  export function backUp(page: unknown): Promise<number>;
  export function checkHealth(page: unknown): Promise<string>;
}
