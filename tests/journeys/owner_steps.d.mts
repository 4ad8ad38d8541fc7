// The types of owner_steps.mjs, for web/tests.

export function addFolder(page: unknown, ...names: string[]): Promise<string>;
export function addPerson(page: unknown, name: string): Promise<string>;
export function backUp(page: unknown): Promise<number>;
export function checkHealth(page: unknown): Promise<string>;
